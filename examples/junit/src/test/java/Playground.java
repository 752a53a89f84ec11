import java.io.IOException;
import java.net.URI;
import java.net.http.*;
import java.nio.file.Path;
import java.util.regex.*;
import org.junit.jupiter.api.extension.*;

/** A cluster for one test class. It is reset before each test, and saved after a failed one. */
final class Playground
    implements BeforeAllCallback, BeforeEachCallback, AfterEachCallback, AfterAllCallback {
  private static final String COMMAND =
      System.getProperty("os.name").startsWith("Windows") ? "etcd-playground.cmd" : "etcd-playground";
  private static final Pattern READY =
      Pattern.compile("\"endpoints\":\\[\"(.*?)\"],\"control\":\"(.*?)\"");

  private final HttpClient http = HttpClient.newHttpClient();
  private String[] endpoints;
  private String control;
  private Process process;
  private int depth; // JUnit also calls beforeAll and afterAll for each @Nested class.

  String[] endpoints() {
    return endpoints;
  }

  /** Runs an operation of the control port, and returns its JSON response. */
  String control(String action, String body) throws IOException, InterruptedException {
    String method = action.equals("leader") || action.equals("status") ? "GET" : "POST";
    var request = HttpRequest.newBuilder(URI.create(control + "/" + action))
        .method(method, HttpRequest.BodyPublishers.ofString(body)).build();
    var response = http.send(request, HttpResponse.BodyHandlers.ofString());
    if (response.statusCode() != 200) throw new IOException(response.body());
    return response.body();
  }

  /** Starts a cluster, unless the tests already run under `etcd-playground --headless`. */
  @Override
  public void beforeAll(ExtensionContext context) throws IOException {
    if (depth++ > 0) return;
    control = System.getenv("ETCD_PLAYGROUND_CONTROL");
    if (control != null) {
      endpoints = System.getenv("ETCDCTL_ENDPOINTS").split(",");
      return;
    }
    // The command after "--" exits when its input closes, so a killed JVM stops the cluster too.
    process = new ProcessBuilder(COMMAND, "--headless", "--fast", "--json", "--client-port", "0",
        "--", "node", "-e", "process.stdin.resume()")
        .redirectError(ProcessBuilder.Redirect.INHERIT).start();
    Matcher ready = READY.matcher(String.valueOf(process.inputReader().readLine()));
    if (!ready.find()) throw new IOException("etcd-playground did not start; see standard error");
    endpoints = ready.group(1).split("\",\"");
    control = ready.group(2);
  }

  @Override
  public void beforeEach(ExtensionContext context) throws IOException, InterruptedException {
    control("reset", "");
  }

  @Override
  public void afterEach(ExtensionContext context) throws IOException, InterruptedException {
    if (context.getExecutionException().isEmpty()) return;
    Path file = Path.of(context.getRequiredTestMethod().getName() + ".play").toAbsolutePath();
    control("save", file.toString());
    System.err.println("Saved the run to " + file);
  }

  @Override
  public void afterAll(ExtensionContext context) throws IOException, InterruptedException {
    if (--depth > 0 || process == null) return;
    process.getOutputStream().close();
    if (process.waitFor() != 0) throw new IOException("etcd-playground failed; see standard error");
  }
}
