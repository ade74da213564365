// Summaries for failures. Written out as objects, a call to `allocate` would fill several screens.
import type {
  Device,
  DeviceAttribute,
  DeviceId,
  ResourceSlice,
  DeviceRequestAllocationResult as Result,
} from 'course/kit';
import type { Claim, Inventory } from '#exercise/scheduler/device-allocation';

/** Longer lists are cut short. */
const maxListed = 8;

export function formatCall(claims: readonly Claim[], { slices, allocated }: Inventory): string {
  return [
    'allocate(claims, inventory, evaluate)',
    ...abbreviate(claims.map(formatClaim)),
    ...slices.flatMap(formatSlice),
    ...(allocated.length > 0 ? [`allocated: ${allocated.map(formatId).join(', ')}`] : []),
  ].join('\n  ');
}

export function formatAllocation(allocation: Result[][]): string {
  const formatResult = (each: Result): string => `${formatId(each)} for "${each.request}"`;
  return (
    allocation.map((results) => `[${results.map(formatResult).join(', ')}]`).join(', ') || '[]'
  );
}

/** Omits the driver and pool if they're the usual ones for a device with this name. */
export function formatId({ driver, pool, device }: DeviceId): string {
  const isUsual = pool === 'n1' && driver === `${device.split('-')[0]}.example.com`;
  return isUsual ? device : `${driver}/${pool}/${device}`;
}

export function formatValue(attribute: DeviceAttribute): string {
  return JSON.stringify(Object.values(attribute)[0]);
}

function formatClaim({ requests, constraints = [] }: Claim, index: number): string {
  return [
    `claims[${index}]${requests.length > 0 ? '' : ', with no requests'}`,
    ...requests.flatMap(({ name, exactly: { count, deviceClassName, selectors = [] } }) => [
      `request "${name}": ${count} of class ${deviceClassName}`,
      ...selectors.map(({ cel }) => `  ${cel.expression}`),
    ]),
    ...constraints.map(
      (each) =>
        `match ${each.matchAttribute}${each.requests ? ` for "${each.requests.join('", "')}"` : ''}`,
    ),
  ].join('\n    ');
}

/** Consecutive devices with the same attributes share a line. */
function formatSlice({ spec: { driver, pool, devices = [] } }: ResourceSlice): string[] {
  const runs: { names: string[]; attributes: string }[] = [];
  for (const device of devices) {
    const attributes = formatAttributes(device);
    if (runs.at(-1)?.attributes !== attributes) runs.push({ names: [], attributes });
    runs.at(-1)!.names.push(device.name);
  }
  const formatNames = (names: string[]): string =>
    names.length > 3 ? `${names[0]} to ${names.at(-1)}` : names.join(', ');
  return [
    `slice of ${driver}, pool ${pool.name}${devices.length > 0 ? '' : ', with no devices'}`,
    ...runs.map(({ names, attributes }) => `  ${formatNames(names)}${attributes}`),
  ];
}

function formatAttributes({ attributes = {} }: Device): string {
  const pairs = Object.entries(attributes).map(([key, value]) => `${key} ${formatValue(value)}`);
  return pairs.length > 0 ? `: ${pairs.join(', ')}` : '';
}

function abbreviate(items: string[]): string[] {
  return items.length > maxListed ? [items[0]!, `and ${items.length - 1} more like it`] : items;
}
