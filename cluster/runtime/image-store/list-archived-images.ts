// Finds the images in an archive, which has Docker's `manifest.json`, OCI's `index.json` or both.
// Upstream: moby image/tarexport/save.go, and opencontainers/image-spec image-layout.md.
import * as v from 'valibot';
import { UsageError } from '../../../platform/index.ts';
import { t } from '../../../text/messages.ts';
import { invalidArchiveError } from './archive-error.ts';
import type { ImageArchive } from './image-archive.ts';
import { configFileSchema, digestSchema, type ImageConfig } from './image-config.ts';
import type { FileRange } from './read-tar.ts';

/** An image for this computer, before its layers have been read. */
export interface ArchivedImage {
  /** The digest of its configuration. */
  readonly id: string;
  /** The digest of its manifest, or its `id` if the archive has no manifest with a digest. */
  readonly digest: string;
  /** As the archive gives them. */
  readonly names: readonly string[];
  readonly config: ImageConfig;
  /** Lowest first. `digest` is what the configuration claims. */
  readonly layers: readonly { readonly digest: string; readonly range: FileRange }[];
}

/** What either kind of manifest says about an image. Files are named as in the archive. */
interface Manifest {
  readonly names: readonly string[];
  readonly digest?: string;
  readonly config: string;
  readonly layers: readonly string[];
}

const dockerManifestsSchema = v.array(
  v.object({
    Config: v.string(),
    RepoTags: v.nullish(v.array(v.string()), []),
    Layers: v.nullish(v.array(v.string()), []),
  }),
);

const descriptorSchema = v.object({
  digest: digestSchema,
  annotations: v.nullish(v.record(v.string(), v.string()), {}),
});

/** An index has `manifests`, and an image's manifest has the other two fields. */
const ociManifestSchema = v.object({
  manifests: v.nullish(v.array(descriptorSchema), []),
  config: v.nullish(descriptorSchema),
  layers: v.nullish(v.array(descriptorSchema), []),
});

type Descriptor = v.InferOutput<typeof descriptorSchema>;

/** Lists the archive's images for a platform such as `linux/amd64`. Throws UsageError if none is. */
export function listArchivedImages(archive: ImageArchive, platform: string): ArchivedImage[] {
  // Docker's list comes first, because the OCI manifests of Docker 25.0 lack most layers.
  const candidates = [...listDockerManifests(archive), ...listOciManifests(archive)].map(
    (manifest) => {
      const { value: file, digest: id } = archive.readJson(manifest.config, configFileSchema);
      return { ...manifest, id, file, platform: `${file.os}/${file.architecture}` };
    },
  );
  const usable = candidates.filter((each) => each.platform === platform);
  if (usable.length === 0) throw noImageError(candidates, platform);
  return [...new Set(usable.map(({ id }) => id))].map((id) => {
    const descriptions = usable.filter((each) => each.id === id);
    const { file, layers } = descriptions[0]!;
    return {
      id,
      digest: descriptions.find(({ digest }) => digest)?.digest ?? id,
      names: descriptions.flatMap(({ names }) => names),
      config: file.config,
      layers: locateLayers(archive, layers, file.rootfs.diff_ids),
    };
  });
}

function listDockerManifests(archive: ImageArchive): Manifest[] {
  if (!archive.has('manifest.json')) return [];
  const { value } = archive.readJson('manifest.json', dockerManifestsSchema);
  archive.budget.spend('members', value.length);
  return value.map((each) => ({ names: each.RepoTags, config: each.Config, layers: each.Layers }));
}

function listOciManifests(archive: ImageArchive): Manifest[] {
  if (!archive.has('index.json')) return [];
  const { value } = archive.readJson('index.json', ociManifestSchema);
  return value.manifests.flatMap((descriptor) =>
    readManifests(archive, descriptor).map((each) => ({
      ...each,
      names: readNames(descriptor),
      digest: descriptor.digest,
    })),
  );
}

/** Follows indexes to their manifests. An index also lists platforms that weren't saved. */
function readManifests(archive: ImageArchive, top: Descriptor): Omit<Manifest, 'names'>[] {
  const manifests = [];
  const queue = [top];
  for (const descriptor of queue) {
    if (!archive.has(getBlobName(descriptor))) continue;
    const { value } = archive.readJson(getBlobName(descriptor), ociManifestSchema);
    archive.budget.spend('members', 1 + value.manifests.length);
    queue.push(...value.manifests);
    if (value.config && archive.has(getBlobName(value.config)))
      manifests.push({ config: getBlobName(value.config), layers: value.layers.map(getBlobName) });
  }
  return manifests;
}

/** OCI's own annotation often holds only a tag, such as `latest`, which names no image. */
function readNames({ annotations }: Descriptor): string[] {
  const name =
    annotations['io.containerd.image.name'] ?? annotations['org.opencontainers.image.ref.name'];
  return name && /[/:]/.test(name) ? [name] : [];
}

function getBlobName({ digest }: Descriptor): string {
  return `blobs/${digest.replace(':', '/')}`;
}

function locateLayers(
  archive: ImageArchive,
  files: readonly string[],
  digests: readonly string[],
): ArchivedImage['layers'] {
  archive.budget.spend('layers', digests.length);
  if (files.length !== digests.length)
    throw invalidArchiveError(t('its manifest and its configuration list different layers.'));
  return digests.map((digest, index) => ({ digest, range: archive.get(files[index]!) }));
}

function noImageError(candidates: readonly { platform: string }[], platform: string): UsageError {
  // Attestations, which describe how an image was built, pose as images for `unknown/unknown`.
  const others = candidates
    .map((each) => each.platform)
    .filter((each) => /^(?!unknown)\w/.test(each));
  if (others.length === 0)
    return new UsageError(
      t('There is no image in this archive.'),
      t(
        "Create it with `docker save` or `podman save`. `docker export` saves only a container's files.",
      ),
    );
  return new UsageError(
    t('This image is for {others}, but this computer is {platform}.', {
      others: [...new Set(others)].join(', '),
      platform,
    }),
    t('Build or pull it again with `--platform {platform}`.', { platform }),
  );
}
