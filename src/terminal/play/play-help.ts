/** Output of `play help`. */
export const PLAY_HELP = `play new [--nodes 3] [--seed 7] [--profile 3.5|3.6|3.4.23] [--prevote=false] [--check-quorum=false]
         [--election-timeout 1000ms] [--heartbeat 100ms] [--latency 2ms..8ms] [--disk-latency 1ms..3ms]
         [--snapshot-count N] [--catch-up-entries N] [--storage sync|async] [--enable-v2] [--client-port N]     a new cluster
         [--break RULE,…]                      … that breaks rules of Raft or etcd on purpose: watch the checks find it
play kill NODE… [--power-loss]                 kill the process; --power-loss also drops unsynced writes
play kill NODE… --term                         graceful shutdown
play kill NODE… --at POINT [--power-loss]      die at a crash point: raftBeforeSave, walBeforeSync, raftAfterSave,
         raftBeforeLeaderSend, raftBeforeFollowerSend, playBeforeApply, beforeCommit … (docs/reference/play.md has all)
play crash NODE… [--reason TEXT]               fail an assertion in the process
play restart|freeze|thaw|wipe NODE…            start again, suspend, resume, erase the disk; NODE: etcd-1, 1, leader, followers, all
play restart NODE… --etcd 3.6                  change the etcd version
play start NODE [--force-new-cluster] [--snapshot-count N] [--heartbeat 100ms] …     start an added or stopped member
play partition etcd-1,etcd-2 / etcd-3 [/ …]    split the network
play isolate NODE…                             cut off from all others
play heal [--all]                              clear network faults, or all faults with --all
play link A > B --cut | --latency 50ms | --loss 10% | --duplicate 5% | --reorder 10% | --bandwidth 1MB     (<> both ways)
play disk NODE… --latency 20ms | --backend-latency 20ms     RANGE: 20ms, 5ms..50ms, spiky:1ms..2s
play disk NODE… --full | --fail-fsync          until --full=false, --fail-fsync=false
play disk NODE… --tear BYTES                   unsynced bytes kept on power loss
play disk NODE… --corrupt[=OFFSET] [--file wal|snap|NAME]     flip a bit of the write-ahead log, or of a snapshot
play trim NODE…                                take a Raft snapshot now and delete the log behind it
play clock NODE… --rate 1.2 | --jump 5s        a clock that runs fast or slow, or jumps (--jump=-5s)
play timeout NODE… [--step-down]               an election timeout now; a leader gives up its role with --step-down
play timers align|spread [NODE…]               election timers that fire together, or far apart
play client CLIENT --retry none|blind          blind also retries unknown outcomes; kill, freeze, thaw, isolate,
         link and clock take clients too
play message EVENT --drop | --duplicate | --deliver | --delay 50ms     one message in flight
play decide EVENT grant|refuse|ignore|append|… | commit INDEX     override how a member handles a message
play traffic start [--clients 4] [--rate 50] [--mix put:50,get:40,txn:10] [--keys 100] [--size 64] [--through NODE]
play traffic stop                              --rate is per second; --mix takes put, get, list, del, txn, watch, lease
play run DURATION                              let time pass
play until "CONDITION" [--within 60s]          run until it holds: leader; term > 3; commit >= 10 on all; key "a" = "1"; faults = 0
play break "CONDITION" | list | delete N|all | enable N | disable N    pause on a condition: steps-down; leaders >= 2
play step                                      run one step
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
