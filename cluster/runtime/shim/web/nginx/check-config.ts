import { dataBlocks, grammar, isKnownDirective, supportedDirectives } from './directives.ts';
import type { Directive } from './parse-config.ts';

/**
 * Returns a warning for each directive that the built-in nginx ignores. Throws nginx's own error
 * for an invalid configuration.
 */
export function checkConfig(config: readonly Directive[]): string[] {
  const has = (directiveName: string) => config.some(({ name }) => name === directiveName);
  // A module can define any directive.
  checkBlock(config, 'main', has('load_module') ? () => true : isKnownDirective);
  if (!has('events')) throw new Error('no "events" section in configuration');
  return listIgnored(config, 'main').map(
    ({ name, position }) => `the course's simplified nginx ignores "${name}" in ${position}`,
  );
}

function checkBlock(
  block: readonly Directive[],
  context: string,
  isRecognized: typeof isKnownDirective,
): void {
  for (const directive of block) {
    const error = isRecognized(directive.name)
      ? findGrammarError(directive, context)
      : `unknown directive "${directive.name}"`;
    if (error) throw new Error(`${error} in ${directive.position}`);
    const hasDirectives = isKnownDirective(directive.name) && !dataBlocks.includes(directive.name);
    if (directive.block && hasDirectives) checkBlock(directive.block, directive.name, isRecognized);
  }
}

function findGrammarError({ name, args }: Directive, context: string): string | undefined {
  const rule = grammar.get(name);
  if (!rule) return undefined;
  if (!rule.contexts.includes(context)) return `"${name}" directive is not allowed here`;
  const [min, max] = rule.argCount;
  if (args.length < min || args.length > max)
    return `invalid number of arguments in "${name}" directive`;
  const invalid = name === 'listen' && args.slice(1).find((arg) => !listenParameter.test(arg));
  return invalid ? `invalid parameter "${invalid}"` : undefined;
}

const listenParameter =
  /=|^(bind|default|default_server|deferred|http2|multipath|proxy_protocol|quic|reuseport|ssl|udp)$/;

function listIgnored(block: readonly Directive[], context: string): Directive[] {
  return block.flatMap((directive) =>
    supportedDirectives[context]?.includes(directive.name)
      ? listIgnored(directive.block ?? [], directive.name)
      : directive,
  );
}
