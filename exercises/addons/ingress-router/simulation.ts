import { formatTime, type Ingress, type IngressServiceBackend, seededRandom } from 'course/kit';
import { type Choice, formatList, type Line, line, msg, type Simulation, span } from '#simulation';

interface Rule {
  readonly ingress: Ingress;
  readonly host: string;
  readonly pathType: string;
  readonly path: string;
  readonly service: IngressServiceBackend;
}

interface WebRequest {
  readonly host: string;
  readonly path: string;
}

interface RouterPart {
  findRule(rules: readonly Rule[], request: WebRequest): Rule | undefined;
}

const initialRules = [
  ['rest', 'Prefix', '', '/'],
  ['front', 'Prefix', 'shop.example', '/'],
  ['cart', 'Prefix', 'shop.example', '/cart'],
  ['pay', 'Exact', 'shop.example', '/cart/pay'],
  ['pages', 'Prefix', '*.example', '/'],
  ['help', 'Prefix', '', '/help'],
] as const;
const hosts = ['shop.example', 'shop.example', 'blog.example', 'old.shop.example'];
const paths = ['/', '/cart', '/cart/pay', '/cart/pay/card', '/carts', '/help'];
const maxRules = 10;

/** Simulates incoming requests against the rules of all Ingresses, which the user can shuffle. */
class RouterWorld {
  readonly #router: RouterPart;
  readonly #random;
  #rules: Rule[] = [];
  #deleted: Rule[] = [];
  #createdCount = 0;
  #request: WebRequest = { host: 'shop.example', path: '/cart/pay' };
  #winner = '';
  #sentences: string[] = [];

  constructor(router: RouterPart, seed: number) {
    this.#router = router;
    this.#random = seededRandom(seed);
    for (const [name, pathType, host, path] of initialRules)
      this.#add(name, { pathType, host, path });
    this.#route('A browser asks');
  }

  step(): void {
    this.#request = { host: this.#pick(hosts), path: this.#pick(paths) };
    this.#route('A browser asks');
  }

  choices(): Choice[] {
    const noWinner = this.#winner ? {} : { why: 'no rule has won' };
    const atLimit = this.#rules.length + this.#deleted.length === maxRules && {
      why: `there are already ${maxRules} rules`,
    };
    return [
      { id: 'mix', label: 'shuffle the rules' },
      { id: 'copy', label: 'copy the winning rule', ...noWinner, ...atLimit },
      { id: 'delete', label: 'delete the winning rule', ...noWinner },
      {
        id: 'restore',
        label: 'restore the deleted rules',
        ...(this.#deleted.length === 0 && { why: 'no rule has been deleted' }),
      },
    ];
  }

  choose(id: string): void {
    const previousWinner = this.#winner;
    const winningRule = this.#rules.find(({ service }) => service.name === previousWinner);
    if (id === 'mix') {
      const sortKeys = new Map(this.#rules.map((rule) => [rule, this.#random.intn(1000)]));
      this.#rules.sort((a, b) => sortKeys.get(a)! - sortKeys.get(b)!);
      this.#route('The rules are shuffled. The browser asks again');
    } else if (id === 'copy' && winningRule) {
      const name = `copy-${this.#createdCount}`;
      this.#add(name, winningRule);
      this.#rules.unshift(this.#rules.pop()!);
      this.#route(
        `Another team creates the Ingress ${name} with the same rule as ${previousWinner}. The browser asks again`,
      );
    } else if (id === 'restore') {
      this.#rules.push(...this.#deleted.splice(0));
      this.#route('The deleted Ingresses are back. The browser asks again');
    } else if (winningRule) {
      this.#deleted.push(winningRule);
      this.#rules = this.#rules.filter((rule) => rule !== winningRule);
      this.#route(`The Ingress ${previousWinner} is deleted. The browser asks again`);
    }
  }

  frame() {
    const { host, path } = this.#request;
    const picture = [line('request  ', span(`${host}${path}`, 'strong')), line('')];
    return {
      sentences: this.#sentences,
      picture: [...picture, ...this.#rules.map((rule) => this.#draw(rule))],
    };
  }

  #draw(rule: Rule): Line {
    const { pathType, host, path, service } = rule;
    const columns = `${pathType.padEnd(7)} ${(host || '(every host)').padEnd(13)} ${path.padEnd(10)}`;
    if (service.name === this.#winner) return line(span(`  ✓ ${columns} ${service.name}`, 'good'));
    if (this.#matches(rule)) return line(`  · ${columns} ${service.name}`);
    return line(span(`    ${columns} ${service.name}`, 'dim'));
  }

  #add(name: string, match: Pick<Rule, 'pathType' | 'host' | 'path'>): void {
    const creationTimestamp = formatTime(this.#createdCount++ * 86_400_000);
    const ingress = { metadata: { namespace: 'default', name, creationTimestamp } };
    const { pathType, host, path } = match;
    this.#rules.push({ ingress, pathType, host, path, service: { name } });
  }

  #route(intro: string): void {
    const { host, path } = this.#request;
    this.#winner = this.#router.findRule(this.#rules, this.#request)?.service.name ?? '';
    const others = this.#rules
      .filter((rule) => rule.service.name !== this.#winner && this.#matches(rule))
      .map(({ service }) => service.name);
    const also = others.length > 0 ? `, although ${formatList(others)} would also match` : '';
    this.#sentences = [
      `${intro} for ${host}${path}.`,
      this.#winner
        ? `The Service ${this.#winner} gets the request${also}.`
        : 'No rule matches, so the router responds with a 404.',
    ];
  }

  /**
   * Checks whether a rule matches the request, by letting the router choose from that rule alone.
   */
  #matches(rule: Rule): boolean {
    return this.#router.findRule([rule], this.#request) !== undefined;
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#random.intn(list.length)]!;
  }
}

export const simulation: Simulation<RouterPart> = {
  title: msg('Which rule wins?'),
  about: msg(
    'In each step, a browser requests a page. The list shows the rules of all Ingresses: ✓ marks the winner, and · marks other rules that match. Does the order of the rules matter? What happens if another team copies a rule?',
  ),
  begin: (router, seed) => new RouterWorld(router, seed),
};
