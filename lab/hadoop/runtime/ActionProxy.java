import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.File;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.InetSocketAddress;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.Permission;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/**
 * Stands in for the program of the NameNodes' image: OpenWhisk's protocol for the containers of actions.
 *
 * POST /init gives the jar and the main class, once; POST /run calls it. The jar, the image's own libraries and
 * the configuration in /conf/ share one class loader.
 */
public final class ActionProxy {
    private static final int PORT = 8080;
    // The limits of the real runtime. It adds threads only once the queue is full, and never answers a 56th request
    private static final int CORE_THREADS = 10;
    private static final int MAX_THREADS = 25;
    private static final int QUEUED = 30;
    private static final String END = "XXX_THE_END_OF_A_WHISK_ACTIVATION_XXX";
    private static volatile Method action;

    private ActionProxy() {
    }

    private interface Answer {
        String to(JsonObject value) throws Exception;
    }

    /** Lets an action do everything but end the program. */
    private static final class KeepsRunning extends SecurityManager {
        @Override
        public void checkPermission(Permission permission) {
        }

        @Override
        public void checkPermission(Permission permission, Object context) {
        }

        @Override
        public void checkExit(int status) {
            throw new SecurityException("System.exit(" + status + ") called by an action");
        }
    }

    public static void main(String[] arguments) throws IOException {
        HttpServer server = HttpServer.create(new InetSocketAddress(PORT), 128);
        server.setExecutor(
            new ThreadPoolExecutor(CORE_THREADS, MAX_THREADS, 10, TimeUnit.MINUTES, new ArrayBlockingQueue<>(QUEUED)));
        server.createContext("/init", exchange -> answer(exchange, ActionProxy::initialize));
        server.createContext("/run", exchange -> answer(exchange, ActionProxy::run));
        System.setSecurityManager(new KeepsRunning());
        server.start();
    }

    private static synchronized String initialize(JsonObject value) throws Exception {
        if (action != null) {
            throw new IllegalStateException("Cannot initialize the action more than once.");
        }
        Path jar = Files.createTempFile("action", ".jar");
        Files.write(jar, Base64.getDecoder().decode(value.get("code").getAsString()));
        List<URL> places = new ArrayList<>();
        places.add(jar.toUri().toURL());
        File[] libraries = new File("/java_runtime_dependencies").listFiles();
        for (File library : libraries == null ? new File[0] : libraries) {
            places.add(library.toURI().toURL());
        }
        places.add(new File("/conf/").toURI().toURL());
        ClassLoader loader = new URLClassLoader(places.toArray(new URL[0]), ActionProxy.class.getClassLoader());
        String[] main = value.get("main").getAsString().split("#");
        action = loader.loadClass(main[0]).getMethod(main.length > 1 ? main[1] : "main", JsonObject.class);
        return "OK";
    }

    private static String run(JsonObject value) throws Exception {
        if (action == null) {
            throw new IllegalStateException("Cannot invoke an uninitialized action.");
        }
        Thread.currentThread().setContextClassLoader(action.getDeclaringClass().getClassLoader());
        try {
            return String.valueOf(action.invoke(null, value));
        } finally {
            System.out.println(END);
            System.err.println(END);
        }
    }

    private static void answer(HttpExchange exchange, Answer work) throws IOException {
        int status = 200;
        String text;
        try {
            InputStreamReader reader = new InputStreamReader(exchange.getRequestBody(), StandardCharsets.UTF_8);
            JsonElement body = new JsonParser().parse(reader);
            text = work.to(body.getAsJsonObject().getAsJsonObject("value"));
        } catch (Throwable failure) {
            Throwable cause = failure instanceof InvocationTargetException ? failure.getCause() : failure;
            cause.printStackTrace();
            JsonObject error = new JsonObject();
            error.addProperty("error", "An error has occurred (see logs for details): " + cause);
            status = 502;
            text = error.toString();
        }
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, bytes.length);
        try (OutputStream stream = exchange.getResponseBody()) {
            stream.write(bytes);
        }
    }
}
