import { formatTime, type Ingress, type IngressServiceBackend, seededRandom } from 'course/kit';
import { type Choice, type Line, line, listNames, type Simulation, span } from '#simulation';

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

const firstRules = [
  ['rest', 'Prefix', '', '/'],
  ['front', 'Prefix', 'shop.example', '/'],
  ['cart', 'Prefix', 'shop.example', '/cart'],
  ['pay', 'Exact', 'shop.example', '/cart/pay'],
  ['pages', 'Prefix', '*.example', '/'],
  ['help', 'Prefix', '', '/help'],
] as const;
const hosts = ['shop.example', 'shop.example', 'blog.example', 'old.shop.example'];
const paths = ['/', '/cart', '/cart/pay', '/cart/pay/card', '/carts', '/help'];
const mostRules = 10;

/** Requests that come in, and the rules of all Ingresses, in an order that can be mixed. */
class RouterWorld {
  readonly #router: RouterPart;
  readonly #random;
  #rules: Rule[] = [];
  #deleted: Rule[] = [];
  #made = 0;
  #request: WebRequest = { host: 'shop.example', path: '/cart/pay' };
  #winner = '';
  #sentences: string[] = [];

  constructor(router: RouterPart, seed: number) {
    this.#router = router;
    this.#random = seededRandom(seed);
    for (const [name, pathType, host, path] of firstRules)
      this.#add(name, { pathType, host, path });
    this.#ask('A browser asks');
  }

  step(): void {
    this.#request = { host: this.#pick(hosts), path: this.#pick(paths) };
    this.#ask('A browser asks');
  }

  choices(): Choice[] {
    const won = this.#winner ? {} : { why: 'no rule has won' };
    const full = this.#rules.length + this.#deleted.length === mostRules && {
      why: `there are already ${mostRules} rules`,
    };
    return [
      { id: 'mix', label: 'shuffle the rules' },
      { id: 'copy', label: 'copy the winning rule', ...won, ...full },
      { id: 'delete', label: 'delete the winning rule', ...won },
      {
        id: 'restore',
        label: 'restore the deleted rules',
        ...(this.#deleted.length === 0 && { why: 'no rule has been deleted' }),
      },
    ];
  }

  choose(id: string): void {
    const before = this.#winner;
    const won = this.#rules.find(({ service }) => service.name === before);
    if (id === 'mix') {
      const places = new Map(this.#rules.map((rule) => [rule, this.#random.intn(1000)]));
      this.#rules.sort((a, b) => places.get(a)! - places.get(b)!);
      this.#ask('The rules are shuffled. The browser asks again');
    } else if (id === 'copy' && won) {
      const name = `copy-${this.#made}`;
      this.#add(name, won);
      this.#rules.unshift(this.#rules.pop()!);
      this.#ask(
        `Another team creates the Ingress ${name} with the same rule as ${before}. The browser asks again`,
      );
    } else if (id === 'restore') {
      this.#rules.push(...this.#deleted.splice(0));
      this.#ask('The deleted Ingresses are back. The browser asks again');
    } else if (won) {
      this.#deleted.push(won);
      this.#rules = this.#rules.filter((rule) => rule !== won);
      this.#ask(`The Ingress ${before} is deleted. The browser asks again`);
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
    const where = `${pathType.padEnd(7)} ${(host || '(every host)').padEnd(13)} ${path.padEnd(10)}`;
    if (service.name === this.#winner) return line(span(`  ✓ ${where} ${service.name}`, 'good'));
    if (this.#fits(rule)) return line(`  · ${where} ${service.name}`);
    return line(span(`    ${where} ${service.name}`, 'dim'));
  }

  #add(name: string, place: Pick<Rule, 'pathType' | 'host' | 'path'>): void {
    const creationTimestamp = formatTime(this.#made++ * 86_400_000);
    const ingress = { metadata: { namespace: 'default', name, creationTimestamp } };
    const { pathType, host, path } = place;
    this.#rules.push({ ingress, pathType, host, path, service: { name } });
  }

  #ask(who: string): void {
    const { host, path } = this.#request;
    this.#winner = this.#router.findRule(this.#rules, this.#request)?.service.name ?? '';
    const others = this.#rules
      .filter((rule) => rule.service.name !== this.#winner && this.#fits(rule))
      .map(({ service }) => service.name);
    const also = others.length > 0 ? `, although ${listNames(others)} would also match` : '';
    this.#sentences = [
      `${who} for ${host}${path}.`,
      this.#winner
        ? `The Service ${this.#winner} gets the request${also}.`
        : 'No rule matches, so the router responds with a 404.',
    ];
  }

  /** A rule fits if it wins when it is alone. */
  #fits(rule: Rule): boolean {
    return this.#router.findRule([rule], this.#request) !== undefined;
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#random.intn(list.length)]!;
  }
}

export const simulation: Simulation<RouterPart> = {
  title: 'Which rule wins?',
  about:
    'In each step, a browser requests a page. The list shows the rules of all Ingresses: ✓ marks the winner, and · marks other rules that match. Does the order of the rules matter? What happens if another team copies a rule?',
  begin: (router, seed) => new RouterWorld(router, seed),
};
