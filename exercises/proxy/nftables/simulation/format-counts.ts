// Formats the simulation's counts, which are large enough to need a thousands separator.
import { plural } from '#simulation';

export function formatNumber(count: number): string {
  return count.toLocaleString('en-US');
}

export function formatServices(count: number): string {
  return plural('scale::{count} Service', 'scale::{count} Services', count, {
    count: formatNumber(count),
  });
}

export function formatRules(count: number): string {
  return plural('scale::{count} rule', 'scale::{count} rules', count, {
    count: formatNumber(count),
  });
}

export function formatLines(count: number): string {
  return plural('{count} line', '{count} lines', count, { count: formatNumber(count) });
}
