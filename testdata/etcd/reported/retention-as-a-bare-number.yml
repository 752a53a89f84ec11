# etcd 3.5.16 exits, because the retention must be a string.
name: birch
data-dir: birch-data
listen-client-urls: http://127.0.0.1:23650
advertise-client-urls: http://127.0.0.1:23650
listen-peer-urls: http://127.0.0.1:23651
initial-advertise-peer-urls: http://127.0.0.1:23651
initial-cluster: birch=http://127.0.0.1:23651
auto-compaction-mode: revision
auto-compaction-retention: 2500
