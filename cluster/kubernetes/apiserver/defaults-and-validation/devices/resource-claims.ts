// Upstream: strategy.go in kubernetes pkg/registry/resource/resourceclaim and resourceclaimtemplate.

import type {
  DeviceClaim,
  FieldError,
  KubernetesObject,
  ResourceClaimObject,
  ResourceClaimTemplate,
  ResourceStrategy,
} from 'course/kit';
import type { ExpressionCompiler } from '../../admission/cel/expression-compiler.ts';
import { validateImmutableStruct } from '../fields/go-struct.ts';
import { validateClaimTemplateMetadata } from '../fields/metadata.ts';
import { forbiddenIf } from '../fields/validators.ts';
import type { FindNamespace } from '../namespaces.ts';
import { defaultClaimSpec } from './default-claim.ts';
import { dropReleasedDevices } from './device-statuses.ts';
import { validateDeviceClaim } from './validate-claim-spec.ts';
import { validateClaimStatus } from './validate-claim-status.ts';

const adminAccessLabel = 'resource.kubernetes.io/admin-access';

export function resourceClaimStrategy(
  compiler: ExpressionCompiler,
  findNamespace: FindNamespace,
): Partial<ResourceStrategy> {
  return {
    default(object) {
      const { spec } = object as Partial<ResourceClaimObject>;
      return { ...object, spec: defaultClaimSpec(spec) };
    },
    admit: (object, old) =>
      object.status && old?.status
        ? { ...object, status: dropReleasedDevices(object.status, old.status) }
        : object,
    validate(object, old) {
      const { spec, status = {} } = object as unknown as ResourceClaimObject;
      const adminPath = old ? findAdminResult(status) : findAdminRequest(spec.devices);
      return [
        ...validateAdminAccess(adminPath, object, findNamespace),
        ...validateDeviceClaim('spec.devices', spec.devices, compiler),
        ...(old
          ? validateImmutableStruct('spec', 'resource.k8s.io/v1.ResourceClaimSpec', spec, old.spec)
          : []),
        ...(old ? validateClaimStatus(status, old as unknown as ResourceClaimObject) : []),
      ];
    },
  };
}

export function claimTemplateStrategy(
  compiler: ExpressionCompiler,
  findNamespace: FindNamespace,
): Partial<ResourceStrategy> {
  return {
    default(object) {
      const { spec } = object as Partial<ResourceClaimTemplate>;
      return { ...object, spec: { ...spec, spec: defaultClaimSpec(spec?.spec) } };
    },
    validate(object, old) {
      const { spec } = object as unknown as ResourceClaimTemplate;
      const { devices } = spec.spec;
      return [
        ...(old ? [] : validateAdminAccess(findAdminRequest(devices), object, findNamespace)),
        ...validateClaimTemplateMetadata('spec.metadata', spec.metadata),
        ...validateDeviceClaim('spec.spec.devices', devices, compiler),
        ...(old
          ? validateImmutableStruct(
              'spec',
              'resource.k8s.io/v1.ResourceClaimTemplateSpec',
              spec,
              old.spec,
            )
          : []),
      ];
    },
  };
}

function findAdminRequest({ requests = [] }: DeviceClaim): string | undefined {
  const index = requests.findIndex(({ exactly }) => exactly?.adminAccess);
  return index < 0 ? undefined : `spec.devices.requests[${index}]`;
}

function findAdminResult(status: ResourceClaimObject['status']): string | undefined {
  const index = (status?.allocation?.devices?.results ?? []).findIndex((each) => each.adminAccess);
  return index < 0 ? undefined : `status.allocation.devices.results[${index}]`;
}

/** `path` is the first entry with admin access, if there is one. */
function validateAdminAccess(
  path: string | undefined,
  { metadata }: KubernetesObject,
  findNamespace: FindNamespace,
): FieldError[] {
  return forbiddenIf(
    path &&
      findNamespace(metadata?.namespace ?? '')?.metadata.labels?.[adminAccessLabel] !== 'true',
    `${path}.adminAccess`,
    `admin access to devices requires the \`${adminAccessLabel}: true\` label on the containing namespace`,
  );
}
