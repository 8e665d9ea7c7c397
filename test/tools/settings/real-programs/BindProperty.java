import com.google.gson.Gson;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.springframework.boot.Banner;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.core.env.StandardEnvironment;
import org.springframework.core.io.DefaultResourceLoader;
import org.springframework.util.FileSystemUtils;

/**
 * Starts a Spring Boot application and prints the value that it binds for a key, after "=". If it does not start, the
 * line has the error after "!". The working directory must be empty, because the files are written there.
 *
 * <p>The property "runs" names a JSON file with the applications. With the property "real", they get the variables,
 * system properties and arguments of this process.
 */
public class BindProperty {
  static class Run {
    String key;
    Map<String, String> files;
    Map<String, Object> environment;
    List<String> options;
    String[] arguments;
  }

  static class Application {}

  public static void main(String[] arguments) throws Exception {
    boolean isReal = Boolean.getBoolean("real");
    for (Run run : new Gson().fromJson(Files.readString(Path.of(System.getProperty("runs"))), Run[].class)) {
      for (var file : run.files.entrySet()) {
        Path path = Path.of(file.getKey()).toAbsolutePath();
        Files.createDirectories(path.getParent());
        Files.writeString(path, file.getValue());
      }
      URL resources = Path.of("src/main/resources").toUri().toURL();
      try (var loader = new URLClassLoader(new URL[] {resources}, BindProperty.class.getClassLoader())) {
        var application = new SpringApplication(new DefaultResourceLoader(loader), Application.class);
        application.setWebApplicationType(WebApplicationType.NONE);
        application.setBannerMode(Banner.Mode.OFF);
        application.setRegisterShutdownHook(false);
        application.setDefaultProperties(Map.of("logging.level.root", "off"));
        if (!isReal) application.setEnvironment(createEnvironment(run));
        try (var context = application.run(isReal ? arguments : run.arguments)) {
          System.out.println("=" + Binder.get(context.getEnvironment()).bind(run.key, String.class).orElse(""));
        } catch (RuntimeException error) {
          System.out.println("!" + error.getClass().getSimpleName());
        }
      }
      for (String name : run.files.keySet()) FileSystemUtils.deleteRecursively(Path.of(name).getName(0));
    }
  }

  static StandardEnvironment createEnvironment(Run run) {
    String options =
        String.join(
            " ",
            run.environment.getOrDefault("JAVA_TOOL_OPTIONS", "").toString(),
            run.environment.getOrDefault("JDK_JAVA_OPTIONS", "").toString(),
            String.join(" ", run.options));
    Map<String, Object> properties = new HashMap<>();
    for (String option : options.split(" ")) {
      String[] pair = option.split("=", 2);
      if (option.startsWith("-D")) properties.put(pair[0].substring(2), pair[1]);
    }
    class Simulated extends StandardEnvironment {
      @Override
      public Map<String, Object> getSystemEnvironment() {
        return run.environment;
      }

      @Override
      public Map<String, Object> getSystemProperties() {
        return properties;
      }
    }
    return new Simulated();
  }
}
