import type { ApiField, ApiType } from '#apimachinery';

/** The Go names of scalar types, as they appear in upstream's error messages. */
const goScalarNames: Readonly<Record<string, string>> = {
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

/** Returns `DeploymentSpec` for the type `apps/v1.DeploymentSpec`. */
export function kindOf({ name }: ApiType): string {
  return name.slice(name.lastIndexOf('.') + 1);
}

/** Returns `apps/v1` for the type `apps/v1.DeploymentSpec`. */
export function apiVersionOf({ name }: ApiType): string {
  return name.slice(0, name.lastIndexOf('.'));
}

/** Returns `v1` for `apps/v1`. */
export function versionOf(apiVersion: string): string {
  return apiVersion.slice(apiVersion.indexOf('/') + 1);
}

/** Returns a field's Go type, such as `[]v1.Container`, `map[string]string` or `int32`. */
export function formatGoFieldType({ type, shape, goStringType }: ApiField): string {
  if (shape === 'map' && type === 'Quantity') return 'v1.ResourceList';
  const key = /\.Device(Attribute|Capacity)$/.test(type) ? 'v1.QualifiedName' : 'string';
  const prefix = { one: '', list: '[]', map: `map[${key}]` }[shape];
  return prefix + (goStringType ?? formatGoType(type));
}

/** Returns a type's Go name, such as `v1.Container` or `int32`. */
export function formatGoType(type: string): string {
  return goScalarNames[type] ?? versionOf(type);
}

/**
 * Returns the internal type that upstream converts requests to, such as `core.Pod` for `v1.Pod`.
 */
export function formatInternalType(type: ApiType): string {
  const [group = ''] = apiVersionOf(type).split(/[./]/);
  return `${group === 'v1' ? 'core' : group}.${kindOf(type)}`;
}
