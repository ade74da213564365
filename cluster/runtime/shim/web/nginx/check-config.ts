import { followed, grammar, isKnown, tables } from './directives.ts';
import type { Directive } from './parse-config.ts';

/** A warning for each setting that the supplied nginx ignores. Throws, with the words of nginx, for what nginx refuses. */
export function checkConfig(config: readonly Directive[]): string[] {
  const has = (wanted: string) => config.some(({ name }) => name === wanted);
  // A module brings directives of its own.
  checkBlock(config, 'main', has('load_module') ? () => true : isKnown);
  if (!has('events')) throw new Error('no "events" section in configuration');
  return listIgnored(config, 'main').map(
    ({ name, place }) => `the course's simplified nginx ignores "${name}" in ${place}`,
  );
}

function checkBlock(block: readonly Directive[], within: string, knows: typeof isKnown): void {
  for (const each of block) {
    const fault = knows(each.name) ? findFault(each, within) : `unknown directive "${each.name}"`;
    if (fault) throw new Error(`${fault} in ${each.place}`);
    const hasDirectives = isKnown(each.name) && !tables.includes(each.name);
    if (each.block && hasDirectives) checkBlock(each.block, each.name, knows);
  }
}

function findFault({ name, words }: Directive, within: string): string | undefined {
  const rule = grammar.get(name);
  if (!rule) return undefined;
  if (!rule.within.includes(within)) return `"${name}" directive is not allowed here`;
  const [least, most] = rule.words;
  if (words.length < least || words.length > most)
    return `invalid number of arguments in "${name}" directive`;
  const odd = name === 'listen' && words.slice(1).find((word) => !listenParameter.test(word));
  return odd ? `invalid parameter "${odd}"` : undefined;
}

const listenParameter =
  /=|^(bind|default|default_server|deferred|http2|multipath|proxy_protocol|quic|reuseport|ssl|udp)$/;

function listIgnored(block: readonly Directive[], within: string): Directive[] {
  return block.flatMap((each) =>
    followed[within]?.includes(each.name) ? listIgnored(each.block ?? [], each.name) : each,
  );
}
