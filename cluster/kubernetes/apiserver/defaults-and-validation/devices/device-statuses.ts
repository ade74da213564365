// A claim's `status.devices`, in which drivers report on the devices that were allocated.
// Upstream: kubernetes pkg/apis/resource/validation/validation.go, validateDeviceStatus.
import type { Condition, DeviceId, FieldError, ResourceClaimObject } from 'course/kit';
import { validateEnum } from '#apimachinery';
import { fields, required, validString } from '../fields/rules.ts';
import { dnsLabel, qualifiedName } from '../fields/text-formats.ts';
import { invalidIf, validateEach } from '../fields/validators.ts';
import { interfaceAddress } from '../network/canonical-addresses.ts';
import { validateDriverName } from '../storage/volume-fields.ts';
import {
  embeddedJson,
  maxBytes,
  nonNegative,
  poolName,
  setOf,
  validateUnique,
} from './device-fields.ts';

export type ClaimStatus = ResourceClaimObject['status'] & { devices?: DeviceStatus[] };

interface DeviceStatus extends DeviceId {
  conditions?: Condition[];
  data?: unknown;
  networkData?: { interfaceName?: string; hardwareAddress?: string; ips?: string[] };
}

/** How upstream quotes every device ID, because the struct's contents are private. */
const quotedId = { Driver: {}, Pool: {}, Device: {}, ShareID: {} };

const reasonPattern = '[A-Za-z]([A-Za-z0-9_,:]*[A-Za-z0-9_])?';
const reasonMessage = `a condition reason must start with alphabetic character, optionally followed by a string of alphanumeric characters or '_,:', and must end with an alphanumeric character or '_' (e.g. 'my_name',  or 'MY_NAME',  or 'MyName',  or 'ReasonA,ReasonB',  or 'ReasonA:ReasonB', regex used for validation is '${reasonPattern}')`;

export const deviceIdRules = {
  driver: validateDriverName,
  pool: poolName,
  device: validString(dnsLabel),
};

const condition = fields<Condition>({
  type: validString(qualifiedName),
  status: (path, status = '') => validateEnum(path, status, ['False', 'True', 'Unknown']),
  observedGeneration: nonNegative,
  lastTransitionTime: required(),
  reason: required<string>((path, reason) => [
    ...invalidIf(!reason.match(`^${reasonPattern}$`), path, reason, reasonMessage),
    ...maxBytes(1024)(path, reason),
  ]),
  message: maxBytes(32 * 1024),
});

const reportedFields = fields<DeviceStatus>({
  conditions: setOf<Condition>(condition, 8, 'type'),
  data: (path, data) => (data === undefined ? [] : embeddedJson(path, data)),
  networkData: fields<NonNullable<DeviceStatus['networkData']>>({
    interfaceName: maxBytes(256),
    hardwareAddress: maxBytes(128),
    ips: setOf(validString(interfaceAddress), 16),
  }),
});

export function validateDeviceStatuses(status: ClaimStatus): FieldError[] {
  const { devices = [] } = status;
  const detail = 'must be an allocated device in the claim';
  const duplicates = validateUnique('status.devices', devices.map(toKey), 'deviceID');
  return [
    ...validateEach('status.devices', devices, (path, device) => [
      ...fields<DeviceId>(deviceIdRules)(path, device),
      ...invalidIf(!isAllocated(device, status), path, quotedId, detail),
      ...reportedFields(path, device),
    ]),
    ...duplicates.map((error) => ({ ...error, badValue: quotedId })),
  ];
}

/** Removes the entries of released devices, so that they don't prevent deallocation. */
export function dropReleasedDevices(
  { devices = [], ...status }: ClaimStatus,
  old: ClaimStatus,
): ClaimStatus {
  const kept = devices.filter((each) => isAllocated(each, status) || !isAllocated(each, old));
  return kept.length > 0 ? { ...status, devices: kept } : status;
}

function isAllocated(device: DeviceId, { allocation }: ClaimStatus): boolean {
  return (allocation?.devices?.results ?? []).some((each) => toKey(each) === toKey(device));
}

function toKey({ driver, pool, device }: DeviceId): string {
  return [driver, pool, device].join();
}
