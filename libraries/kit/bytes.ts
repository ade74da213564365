/**
 * A `sort` comparator for UTF-8 byte order, which etcd uses for keys and Kubernetes for labels and names. Neither `<`
 * (which compares UTF-16 units) nor `localeCompare` produces this order.
 */
export function compareBytes(a: string, b: string): number {
  const shorter = Math.min(a.length, b.length);
  for (let i = 0; i < shorter; i++) {
    const x = a.charCodeAt(i);
    const y = b.charCodeAt(i);
    if (x !== y) return rank(x) - rank(y);
  }
  return a.length - b.length;
}

/**
 * UTF-8 bytes sort in code point order. So do UTF-16 code units, except that surrogates (the two halves of a character
 * above U+FFFF) sort below U+E000 to U+FFFF when they should sort above.
 */
function rank(unit: number): number {
  if (unit < 0xd800) return unit;
  return unit < 0xe000 ? unit + 0x2000 : unit - 0x800;
}
