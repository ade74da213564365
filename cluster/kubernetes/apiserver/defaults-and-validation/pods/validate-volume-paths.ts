import type {
  DownwardAPIVolumeFile,
  FieldError,
  KeyToPath,
  ProjectedVolumeSource,
  Volume,
} from 'course/kit';
import { invalidValue, requiredValue } from '#apimachinery';
import { checkBacksteps, checkWrittenPath } from '#small-cluster';

/**
 * What is wrong with the paths of the files in a volume. Where upstream leaves out the place in a list, so do these texts. Settled by
 * kubernetes pkg/apis/core/validation/validation.go, validateVolumeSource.
 */
export function checkVolumePaths(field: string, volume: Omit<Volume, 'name'>): FieldError[] {
  const { configMap, secret, downwardAPI, projected, hostPath } = volume;
  return [
    ...checkItems(`${field}.configMap`, configMap?.items),
    ...checkItems(`${field}.secret`, secret?.items),
    ...checkFiles(`${field}.downwardAPI`, downwardAPI?.items),
    ...(projected ? checkProjected(`${field}.projected`, projected) : []),
    ...checkBacksteps(`${field}.hostPath.path`, hostPath?.path ?? ''),
  ];
}

function checkItems(field: string, items: readonly KeyToPath[] = []): FieldError[] {
  return items.flatMap(({ key, path }, i) => [
    ...(key ? [] : [requiredValue(`${field}.items[${i}].key`)]),
    ...checkFile(`${field}.items[${i}].path`, path),
  ]);
}

function checkFiles(field: string, files: readonly DownwardAPIVolumeFile[] = []): FieldError[] {
  return files.flatMap(({ path }) => checkFile(`${field}.path`, path));
}

function checkFile(field: string, path: string | undefined): FieldError[] {
  return path ? checkWrittenPath(field, path) : [requiredValue(field)];
}

function checkProjected(field: string, { sources = [] }: ProjectedVolumeSource): FieldError[] {
  const seen = new Set<string>();
  return sources.flatMap(({ configMap, secret, downwardAPI, serviceAccountToken }, i) => {
    const at = `${field}.sources[${i}]`;
    const named = (configMap ?? secret)?.name ?? '';
    const items = [...(configMap?.items ?? []), ...(secret?.items ?? [])];
    const repeats = (path: string) => seen.has(path) || !seen.add(path);
    return [
      ...checkItems(`${at}.${configMap ? 'configMap' : 'secret'}`, items),
      ...checkFiles(`${at}.downwardAPI`, downwardAPI?.items),
      ...(serviceAccountToken ? checkFile(`${field}.path`, serviceAccountToken.path) : []),
      ...items
        .filter(({ path }) => path && repeats(path))
        .map(() => invalidValue(field, named, 'conflicting duplicate paths')),
      ...(downwardAPI?.items ?? [])
        .filter(({ path }) => path && repeats(path))
        .map(({ path }) => invalidValue(field, path, 'conflicting duplicate paths')),
    ];
  });
}
