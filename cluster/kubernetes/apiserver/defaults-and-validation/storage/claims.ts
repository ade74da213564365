import {
  apiResources,
  type Client,
  compareQuantities,
  deepEqual,
  type FieldError,
  forbidden,
  type PersistentVolumeClaim,
  type PersistentVolumeClaimSpec,
  type ResourceStrategy,
  type TypedLocalObjectReference,
} from 'course/kit';
import { forbiddenValue, invalidValue, requiredValue, validateEnum } from '#apimachinery';
import { findObject } from '#small-cluster';
import {
  checkOptionalText,
  checkRequiredText,
  checkUnchanged,
  errorIf,
} from '../fields/rule-lists.ts';
import { checkSelector } from '../fields/selectors.ts';
import { dnsSubdomain } from '../fields/text-formats.ts';
import {
  checkAccessModes,
  checkPositive,
  checkSizes,
  dropAttributesClass,
  protect,
  volumeModes,
} from './volume-fields.ts';

/** Upstream: upstream SetDefaults_PersistentVolumeClaim and ValidatePersistentVolumeClaim. */
export const claimStrategy = (registries: () => Client): Partial<ResourceStrategy> => ({
  default(object) {
    const claim = fillClaim(object as PersistentVolumeClaim);
    return {
      ...claim,
      spec: fillDataSources(claim.spec),
      status: { phase: 'Pending', ...claim.status },
    };
  },
  admit(object, old) {
    const claim = dropAttributesClass(object, old);
    if (!old) return protect(claim, 'kubernetes.io/pvc-protection');
    requireRoomToGrow(claim as PersistentVolumeClaim, old as PersistentVolumeClaim, registries());
    return claim;
  },
  validate(object, old) {
    const claim = object as PersistentVolumeClaim;
    return [
      ...checkClaimSpec('spec', claim.spec),
      ...(old ? checkClaimUpdate(claim, old as PersistentVolumeClaim) : []),
      ...checkSizes('status.capacity', claim.status?.capacity),
    ];
  },
});

/** A claim with all that its author left out. */
export function fillClaim(claim: PersistentVolumeClaim): PersistentVolumeClaim {
  return { ...claim, spec: { volumeMode: 'Filesystem', ...claim.spec } };
}

/** What is wrong with what a claim, or a template for claims, asks for. */
export function checkClaimSpec(field: string, spec: PersistentVolumeClaimSpec = {}): FieldError[] {
  const { accessModes, storageClassName, dataSource, dataSourceRef } = spec;
  const size = spec.resources?.requests?.storage;
  const at = `${field}.resources[storage]`;
  return [
    ...errorIf(
      !accessModes?.length,
      requiredValue(`${field}.accessModes`, 'at least 1 access mode is required'),
    ),
    ...checkSelector(`${field}.selector`, spec.selector),
    ...checkAccessModes(`${field}.accessModes`, accessModes),
    ...(size === undefined ? [requiredValue(at)] : checkPositive(at, size)),
    ...checkOptionalText(`${field}.storageClassName`, storageClassName || undefined, dnsSubdomain),
    ...validateEnum(`${field}.volumeMode`, spec.volumeMode, volumeModes),
    ...(dataSource ? checkDataSource(`${field}.dataSource`, dataSource) : []),
    ...(dataSourceRef ? checkDataSource(`${field}.dataSourceRef`, dataSourceRef) : []),
    ...errorIf(
      dataSource && dataSourceRef && !deepEqual(dataSource, dataSourceRef),
      invalidValue(field, {}, 'must match dataSourceRef'),
    ),
  ];
}

const oldSourceKinds = ['/PersistentVolumeClaim', 'snapshot.storage.k8s.io/VolumeSnapshot'];

/**
 * The two fields say the same. Alone, the older one knows two kinds, and is dropped for others; so is a source in another
 * namespace. Upstream: kubernetes pkg/api/persistentvolumeclaim/util.go.
 */
function fillDataSources(spec: PersistentVolumeClaimSpec = {}): PersistentVolumeClaimSpec {
  const { dataSource, dataSourceRef, ...rest } = spec;
  const isKnown = oldSourceKinds.includes(`${dataSource?.apiGroup ?? ''}/${dataSource?.kind}`);
  const isNear = dataSourceRef && !('namespace' in dataSourceRef);
  const source = isNear ? dataSourceRef : isKnown && dataSource;
  return source ? { ...rest, dataSource: dataSource ?? source, dataSourceRef: source } : rest;
}

function checkDataSource(field: string, source: TypedLocalObjectReference): FieldError[] {
  const { apiGroup, kind = '', name } = source;
  const why = "must be 'PersistentVolumeClaim' when referencing the default apiGroup";
  return [
    ...checkRequiredText(`${field}.name`, name),
    ...checkRequiredText(`${field}.kind`, kind),
    ...errorIf(!apiGroup && kind !== 'PersistentVolumeClaim', invalidValue(field, kind, why)),
    ...checkOptionalText(`${field}.apiGroup`, apiGroup, dnsSubdomain),
  ];
}

function sizeOf({ spec }: PersistentVolumeClaim): string {
  return spec?.resources?.requests?.storage ?? '0';
}

/** Upstream: kubernetes plugin/pkg/admission/storage/persistentvolume/resize/admission.go. */
function requireRoomToGrow(
  claim: PersistentVolumeClaim,
  old: PersistentVolumeClaim,
  registries: Client,
): void {
  if (old.status?.phase !== 'Bound' || compareQuantities(sizeOf(claim), sizeOf(old)) <= 0) return;
  const name = old.spec?.storageClassName;
  if (name && findObject(registries, 'storageclasses', '', name)?.allowVolumeExpansion) return;
  const why =
    'only dynamically provisioned pvc can be resized and the storageclass that provisions the pvc must support resize';
  throw forbidden(apiResources.persistentvolumeclaims, old.metadata?.name ?? '', why);
}

/** The size of a bound claim can change, and the volume and the class are found once. */
function checkClaimUpdate(claim: PersistentVolumeClaim, old: PersistentVolumeClaim): FieldError[] {
  const { spec = {}, status } = claim;
  const { volumeName, storageClassName, volumeAttributesClassName } = spec as Record<
    string,
    string
  >;
  const known = { volumeName, storageClassName, ...old.spec };
  const change = compareQuantities(sizeOf(claim), sizeOf(old));
  const { resources = {} } = known;
  const resized = { ...resources, requests: { ...resources.requests, storage: sizeOf(claim) } };
  const mayResize =
    spec.resources?.requests?.storage && (status?.phase === 'Bound' || change === 0);
  const allowed = { ...known, volumeAttributesClassName, ...(mayResize && { resources: resized }) };
  const why =
    'spec is immutable after creation except resources.requests and volumeAttributesClassName for bound claims';
  return [
    ...errorIf(!deepEqual(spec, allowed), forbiddenValue('spec', why)),
    ...errorIf(
      change < 0 && compareQuantities(sizeOf(claim), status?.capacity?.storage ?? '0') <= 0,
      forbiddenValue(
        'spec.resources.requests.storage',
        'field can not be less than status.capacity',
      ),
    ),
    ...checkUnchanged('volumeMode', spec.volumeMode, known.volumeMode),
  ];
}
