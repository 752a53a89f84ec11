import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.etcd.jetcd.*;
import io.etcd.jetcd.options.PutOption;
import org.junit.jupiter.api.*;
import org.junit.jupiter.api.extension.RegisterExtension;

@Timeout(120)
class EtcdTest {
  static final ByteSequence KEY = ByteSequence.from("job", UTF_8);
  static final ByteSequence VALUE = ByteSequence.from("done", UTF_8);

  @RegisterExtension static final Playground cluster = new Playground();
  @AutoClose Client etcd;

  @BeforeEach
  void connect() {
    etcd = Client.builder().endpoints(cluster.endpoints()).build();
  }

  @Test
  void keyExpiresWithItsLease() throws Exception {
    long lease = etcd.getLeaseClient().grant(60).get().getID();
    etcd.getKVClient().put(KEY, VALUE, PutOption.builder().withLeaseId(lease).build()).get();

    cluster.control("advance", "60s");

    assertEquals(0, etcd.getKVClient().get(KEY).get().getCount());
  }

  @Test
  void writeSurvivesLossOfLeader() throws Exception {
    etcd.getKVClient().put(KEY, VALUE).get();

    cluster.control("kill", "leader");

    assertEquals(VALUE, etcd.getKVClient().get(KEY).get().getKvs().get(0).getValue());
  }
}
