// An image's configuration. Upstream: opencontainers/image-spec config.md.
import * as v from 'valibot';

/** A digest becomes the name of a directory, so it has to be exactly this. */
export const digestSchema = v.pipe(v.string(), v.regex(/^sha256:[\da-f]{64}$/));

const text = v.nullish(v.string(), '');
const words = v.nullish(v.array(v.string()), []);
/** Go's way to write a set: an object whose values are empty. */
const set = v.pipe(
  v.nullish(v.record(v.string(), v.unknown()), {}),
  v.transform((object) => Object.keys(object)),
);

const containerDefaultsSchema = v.object({
  User: text,
  /** Such as `PATH=/bin`. */
  Env: words,
  Entrypoint: words,
  Cmd: words,
  WorkingDir: text,
  StopSignal: text,
  /** Such as `80/tcp`. */
  ExposedPorts: set,
  Volumes: set,
});

/** The settings that an image's containers have unless their spec says otherwise. */
export type ImageConfig = v.InferOutput<typeof containerDefaultsSchema>;

/** The parts of an image's configuration file that we use. */
export const configFileSchema = v.object({
  os: text,
  architecture: text,
  config: v.nullish(containerDefaultsSchema, {}),
  /** The digests of the uncompressed layers, lowest first. */
  rootfs: v.nullish(v.object({ diff_ids: v.nullish(v.array(digestSchema), []) }), {}),
});
