# etcd 3.5.16 exits, because log-outputs must be a list.
name: birch
data-dir: birch-data
listen-client-urls: http://127.0.0.1:23650
advertise-client-urls: http://127.0.0.1:23650
listen-peer-urls: http://127.0.0.1:23651
initial-advertise-peer-urls: http://127.0.0.1:23651
initial-cluster: birch=http://127.0.0.1:23651
log-outputs: stderr
