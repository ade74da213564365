import type { ApiField, ApiType } from '#apimachinery';

/** How the texts of the real server call types: by their names in Go. */
const scalarWords: Readonly<Record<string, string>> = {
  bytes: '[]uint8',
  Quantity: 'resource.Quantity',
  IntOrString: 'intstr.IntOrString',
  Time: 'v1.Time',
  MicroTime: 'v1.MicroTime',
  Duration: 'v1.Duration',
  ExtraValue: 'v1.ExtraValue',
  FieldsV1: 'v1.FieldsV1',
  RawExtension: 'runtime.RawExtension',
};

/** `DeploymentSpec` for the type `apps/v1.DeploymentSpec`. */
export function kindOf({ name }: ApiType): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

/** `apps/v1` for the type `apps/v1.DeploymentSpec`. */
export function apiVersionOf({ name }: ApiType): string {
  return name.slice(0, name.lastIndexOf('.'));
}

/** `v1` of `apps/v1`. */
export function versionOf(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

/** `[]v1.Container`, `map[string]string`, `int32`. */
export function nameFieldType({ type, shape, goStringType }: ApiField): string {
  if (shape === 'map' && type === 'Quantity') return 'v1.ResourceList';
  const prefix = { one: '', list: '[]', map: 'map[string]' }[shape];
  return prefix + (goStringType ?? nameType(type));
}

/** `v1.Container`, `int32`. */
export function nameType(type: string): string {
  return scalarWords[type] ?? versionOf(type);
}

/** `core.Pod` for the type `v1.Pod`: into this the real server converts what it is sent. */
export function nameInternalType(type: ApiType): string {
  const [group = ''] = apiVersionOf(type).split(/[./]/);
  return `${group === 'v1' ? 'core' : group}.${kindOf(type)}`;
}
