package io.objectio.meta.raft;

import org.apache.ratis.server.RaftServer;

/** What exists once a member runs. */
record RunningMember<R>(Identity identity, MemberFolder folder, GuardKeeper guard, LogStateMachine<R> machine, RaftServer server,
        LeaderView<R> view, Membership membership, Proposer<R> proposer, Checkpointer checkpointer, Salvage salvage) {}
