import type {
  AllocationResult,
  DeviceClaim,
  DeviceRequestAllocationResult,
  FieldError,
  ResourceClaimObject,
} from 'course/kit';
import { validateImmutableStruct } from '../fields/go-struct.ts';
import { enumOf, fields, type Rule, required } from '../fields/rules.ts';
import { forbiddenIf } from '../fields/validators.ts';
import { validateNodeSelector } from '../pods/validate-affinity.ts';
import { listOf, maxEntries, opaque, setOf } from './device-fields.ts';
import { type ClaimStatus, deviceIdRules, validateDeviceStatuses } from './device-statuses.ts';
import { requestReference } from './validate-claim-spec.ts';

type Consumer = NonNullable<ClaimStatus['reservedFor']>[number];
type Configuration = NonNullable<AllocationResult['devices']['config']>[number];

const maxConsumers = 256;
const consumer = fields<Consumer>({ resource: required(), name: required(), uid: required() });

/** Upstream: kubernetes pkg/apis/resource/validation/validation.go, ValidateResourceClaimStatusUpdate. */
export function validateClaimStatus(status: ClaimStatus, old: ResourceClaimObject): FieldError[] {
  const path = 'status.allocation';
  const allocation = status.allocation;
  const oldAllocation = old.status?.allocation;
  return [
    ...setOf<Consumer>(consumer, maxConsumers, 'uid')('status.reservedFor', status.reservedFor),
    ...validateDeviceStatuses(status),
    ...validateReservable('status.reservedFor', status, old),
    ...(allocation && oldAllocation
      ? validateImmutableStruct(
          path,
          'resource.k8s.io/v1.AllocationResult',
          allocation,
          oldAllocation,
        )
      : allocationResult(old.spec.devices)(path, allocation)),
  ];
}

function validateReservable(
  path: string,
  { allocation, reservedFor = [] }: ClaimStatus,
  old: ResourceClaimObject,
): FieldError[] {
  if (!allocation)
    return forbiddenIf(
      reservedFor.length > 0,
      path,
      'may not be specified when `allocated` is not set',
    );
  const oldUids = new Set(old.status?.reservedFor?.map(({ uid }) => uid));
  return forbiddenIf(
    old.metadata?.deletionTimestamp && reservedFor.some(({ uid }) => !oldUids.has(uid)),
    path,
    'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set',
  );
}

function allocationResult(claim: DeviceClaim): Rule<AllocationResult | undefined> {
  const request = requestReference(claim);
  const source = required(enumOf('FromClaim', 'FromClass'));
  return fields<AllocationResult>({
    devices: fields<AllocationResult['devices']>({
      results: listOf(fields<DeviceRequestAllocationResult>({ request, ...deviceIdRules })),
      // The classes and the claim each contribute their own entries.
      config: listOf(
        fields<Configuration>({ source, requests: setOf(request), opaque }),
        2 * maxEntries,
      ),
    }),
    nodeSelector: validateNodeSelector,
  });
}
