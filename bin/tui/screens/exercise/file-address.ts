import { isWindows, toAddressPath } from '../../../../platform/index.ts';

/** Where a link to a file leads. */
export function fileAddress(path: string): string {
  return `file://${encodeURI(isWindows ? toAddressPath(path) : path)}`;
}
