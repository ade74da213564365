/**
 * Formats milliseconds as an API `Time`, such as `2025-01-01T00:00:00Z`. Fractions of a second are dropped.
 * Upstream: apimachinery pkg/apis/meta/v1/time.go (RFC 3339, UTC).
 */
export function formatTime(ms: number): string {
  return `${new Date(Math.floor(ms / 1000) * 1000).toISOString().slice(0, 19)}Z`;
}

/**
 * Formats milliseconds as a six-digit `MicroTime`, as used in Leases: `2025-01-01T00:00:00.250000Z`.
 * Upstream: apimachinery pkg/apis/meta/v1/micro_time.go.
 */
export function formatMicroTime(ms: number): string {
  return `${new Date(Math.floor(ms)).toISOString().slice(0, 23)}000Z`;
}

const rfc3339 = /^(\d{4})-(\d{2})-(\d{2})T([01]\d|2[0-3]):\d{2}:\d{2}(\.\d+)?(Z|[+-]\d{2}:\d{2})$/;

/** Parses a `Time`, `MicroTime` or other RFC 3339 time into whole milliseconds. Throws RangeError for anything else. */
export function parseTime(text: string): number {
  const [, year, month, day] = rfc3339.exec(text) ?? [];
  const ms = isValidDate(Number(year), Number(month), Number(day)) ? Date.parse(text) : Number.NaN;
  if (Number.isNaN(ms))
    throw new RangeError(`"${text}" is not a time; write it like 2025-01-01T00:00:00Z`);
  return ms;
}

/** Needed because Date.parse reads February 30 as March 2. */
function isValidDate(year: number, month: number, day: number): boolean {
  return day <= new Date(Date.UTC(year, month, 0)).getUTCDate();
}
