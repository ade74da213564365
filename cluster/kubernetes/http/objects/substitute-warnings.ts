import type { Container, Unstructured } from 'course/kit';
import { imageName, suggestLoading } from '#kubernetes-logic';
import { findPodSpec } from '../../objects/find-pod-spec.ts';
import {
  findByImageName,
  hasKnownPublisher,
  type OriginalImage,
  originalImages,
} from '../../objects/original-images.ts';
import { listContainers } from './unconfined-pods.ts';

/**
 * Warns about containers that expect more from an image than its substitute provides. For an
 * update, omits warnings that already applied to `before`.
 */
export function getSubstituteWarnings(
  resource: string,
  object: Unstructured,
  before: Unstructured | undefined,
  isLoaded: (image: string) => boolean,
): string[] {
  const listWarnings = (each: Unstructured = {}) => {
    const spec = findPodSpec(resource, each)?.spec;
    return (spec ? listContainers(spec) : [])
      .filter(({ image = '' }) => !isLoaded(image))
      .flatMap(getContainerWarnings);
  };
  const previousWarnings = listWarnings(before);
  return [...new Set(listWarnings(object))].filter((each) => !previousWarnings.includes(each));
}

function getContainerWarnings(container: Container): string[] {
  const { image = '' } = container;
  const original = findByImageName(originalImages, image);
  if (!original) return [];
  const advice = suggestLoading(image);
  if (!hasKnownPublisher(image, original))
    return [
      `this cluster doesn't pull "${image}". It goes by the name alone and runs its substitute for ${imageName(image)}, which may be a different program. ${advice}`,
    ];
  const ignored = [...listIgnoredTag(image, original), ...listIgnoredSettings(container, original)];
  if (ignored.length === 0) return [];
  return [
    `this cluster runs a substitute for "${image}" that ignores ${ignored.join(', ')}. ${advice}`,
  ];
}

function listIgnoredTag(image: string, { tags }: OriginalImage): string[] {
  const tag = /^[^@]*:([^:/@]+)(?:@|$)/.exec(image)?.[1] ?? 'latest';
  return tags && !tags.test(tag) ? [`the tag ${tag}`] : [];
}

function listIgnoredSettings(container: Container, original: OriginalImage): string[] {
  const { flags, ignoredEnv, ignoredMounts } = original;
  const words = findProgramLine(container, original);
  // The container's own command may use any of these settings.
  if (!words) return [];
  const ignoredFlags = words
    .filter((word) => !word.endsWith('=false'))
    .flatMap((word) => /^--?[a-z][\w.-]*/i.exec(word) ?? [])
    .filter((flag) => flags && !flags.includes(flag.replace(/^--?/, '')));
  const variables = (container.env ?? [])
    .filter(({ name, value = '' }) => ignoredEnv?.test(`${name}=${value}`))
    .filter(({ name }) => !words.some((word) => word.includes(`$(${name})`)))
    .map(({ name }) => `the variable ${name}`);
  const mounts = (container.volumeMounts ?? [])
    .filter(({ mountPath }) => ignoredMounts?.test(mountPath))
    .map(({ mountPath }) => `the volume at ${mountPath}`);
  return [...new Set(ignoredFlags), ...variables, ...mounts];
}

/** Returns the container's command line, or undefined if it doesn't run the image's program. */
function findProgramLine(
  { command, args }: Container,
  { names, subcommands }: OriginalImage,
): string[] | undefined {
  const words = [...(command ?? []), ...(args ?? [])];
  if (subcommands)
    return words.slice(0, 2).some((word) => subcommands.includes(word)) ? words : undefined;
  const [first = '-'] = words;
  // A prefix also matches launchers such as `httpd-foreground`.
  const isProgram = names.some((name) => first.split('/').at(-1)!.startsWith(imageName(name)));
  return isProgram || first.startsWith('-') ? words : undefined;
}
