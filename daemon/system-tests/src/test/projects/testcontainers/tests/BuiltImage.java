import java.util.List;
import org.testcontainers.utility.DockerImageName;
import org.testcontainers.utility.ImageNameSubstitutor;

/**
 * Replaces the default image by that of this build, because tagging it would replace an image of the developer. The
 * command `rumor` also plays the application "shop".
 */
public class BuiltImage extends ImageNameSubstitutor {

    @Override
    public DockerImageName apply(DockerImageName name) {
        return List.of(System.getProperty("default.image"), "shop:latest").contains(name.asCanonicalNameString())
                ? DockerImageName.parse(System.getProperty("built.image"))
                : name;
    }

    @Override
    protected String getDescription() {
        return "the image of this build";
    }
}
