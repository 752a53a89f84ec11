/**
 * The parts of `play help` that do not describe faults. `src/sim/commands/play-help.ts` inserts
 * each fault's lines between them.
 */

import { PROFILES_DEFAULT_FIRST } from '#base/etcd-version.ts';

export const HELP_HEAD = `play new [--nodes 3] [--seed 7] [--profile ${PROFILES_DEFAULT_FIRST.join('|')}] [--prevote=false] [--check-quorum=false]
         [--election-timeout 1000ms] [--heartbeat 100ms] [--latency 2ms..8ms] [--disk-latency 1ms..3ms]
         [--snapshot-count N] [--catch-up-entries N] [--storage sync|async] [--enable-v2] [--client-port N]     a new cluster
         [--break RULE,…]                      … that breaks rules of Raft or etcd on purpose: watch the checks find it
         [--preset paper] [--max-append-entries N]     … as in the Raft paper: five members, term 0, empty logs
         [--reject-stale-terms]                … whose members reject requests from earlier terms, as in Figure 2
         [--paper-elections]                   … whose members vote and reset their timers as in Figure 2
         [--paper]                             short for --preset paper --reject-stale-terms --paper-elections
`;

export const HELP_START = `play start NODE [--force-new-cluster] [--snapshot-count N] [--heartbeat 100ms] …     start an added or stopped member
`;

export const HELP_TAIL = `play traffic start [--clients 4] [--rate 50] [--mix put:50,get:40,txn:10] [--keys 100] [--size 64] [--through NODE] [--user NAME:PASSWORD]
play traffic stop                              --rate is per second; --mix takes put, get, list, del, txn, watch, lease
play run DURATION                              let time pass
play until "CONDITION" [--within 60s]          run until it holds: leader; term > 3; commit >= 10 on all; key "a" = "1"; faults = 0
play break "CONDITION" | list | delete N|all | enable N | disable N    pause on a condition: steps-down; leaders >= 2
play step                                      run one step
play ready                                     end the set-up (--headless)
play status                                    list members and faults
play script [> FILE]                           export this run as a scenario file
play load FILE                                 start a new run from a scenario file
play possible FILE                             can this happen? A run that leads there, or the rule that forbids it.
         One member per line: etcd-1 leader 3: 1 1* 3     terms of its entries; * committed, _ a hole, ? any log
play certs [NAME…] [--hosts A,B] [--days N] [--expired] [--ca NAME] [--dir DIR]     create a CA and certificates:
         ca.pem, server.pem, server-key.pem, client.pem, client-key.pem, or NAME.pem and NAME-key.pem
play exec PROCESS [--client NAME] [--columns N] [--stdin TEXT] -- [NAME=VALUE…] PROGRAM ARG…
play input PROCESS [--end] [-- TEXT]     play signal PROCESS INT|TERM|KILL
play file write|append|remove|mkdir|rename PATH [TEXT] [--base64]     play launch -- NAME FLAG=VALUE…     used by play script
`;
