import { formatTime, seededRandom } from 'course/kit';
import type { Rule, WebRequest } from '#exercise/addons/ingress-router';
import {
  type Choice,
  createChoice,
  type Frame,
  joinSentences,
  msg,
  type Simulation,
  t,
} from '#simulation';
import { drawRules } from './simulation/draw-rules.ts';
import {
  dayMs,
  describeVerdicts,
  judgeRules,
  type RouterPart,
  type Verdict,
} from './simulation/judge-rules.ts';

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
  #verdicts: Verdict[] = [];
  #sentences: string[] = [];

  constructor(router: RouterPart, seed: number) {
    this.#router = router;
    this.#random = seededRandom(seed);
    for (const [name, pathType, host, path] of initialRules)
      this.#add(name, { pathType, host, path });
    this.#route();
  }

  step(): void {
    this.#request = { host: this.#pick(hosts), path: this.#pick(paths) };
    this.#route();
  }

  choices(): Choice[] {
    const target = this.#winner?.service.name;
    const offerOnWinner = (id: string, label: string, why?: string | false) =>
      createChoice(id, label, why || (!target && t('no rule has won')), target);
    const isFull = this.#rules.length + this.#deleted.length === maxRules;
    return [
      { id: 'mix', label: t('shuffle the rules') },
      offerOnWinner(
        'copy',
        t('copy the winning rule'),
        isFull && t('there are already {count} rules', { count: maxRules }),
      ),
      offerOnWinner('delete', t('delete the winning rule')),
      createChoice(
        'restore',
        t('restore the deleted rules'),
        this.#deleted.length === 0 && t('no rule has been deleted'),
      ),
    ];
  }

  choose(id: string): void {
    const winner = this.#winner;
    if (id === 'mix') {
      const sortKeys = new Map(this.#rules.map((rule) => [rule, this.#random.intn(1000)]));
      this.#rules.sort((a, b) => sortKeys.get(a)! - sortKeys.get(b)!);
      this.#route(t('The rules are shuffled.'));
    } else if (id === 'copy' && winner) {
      const name = `copy-${this.#createdCount}`;
      this.#add(name, winner);
      this.#rules.unshift(this.#rules.pop()!);
      const values = { name, original: winner.service.name };
      this.#route(
        t('Another team creates the Ingress {name} with the same rule as {original}.', values),
      );
    } else if (id === 'restore') {
      this.#rules.push(...this.#deleted.splice(0));
      this.#route(t('The deleted Ingresses are back.'));
    } else if (winner) {
      this.#deleted.push(winner);
      this.#rules = this.#rules.filter((rule) => rule !== winner);
      this.#route(t('The Ingress {name} is deleted.', { name: winner.service.name }));
    }
  }

  frame(): Frame {
    return { sentences: this.#sentences, ...drawRules(this.#request, this.#verdicts) };
  }

  get #winner(): Rule | undefined {
    return this.#verdicts.find(({ outcome }) => outcome === 'wins')?.rule;
  }

  #add(name: string, match: Pick<Rule, 'pathType' | 'host' | 'path'>): void {
    const creationTimestamp = formatTime(this.#createdCount++ * dayMs);
    const ingress = { metadata: { namespace: 'default', name, creationTimestamp } };
    const { pathType, host, path } = match;
    this.#rules.push({ ingress, pathType, host, path, service: { name } });
  }

  /** Routes the current request. After a `change` to the rules, it's the same request again. */
  #route(change?: string): void {
    const url = `${this.#request.host}${this.#request.path}`;
    this.#verdicts = judgeRules(this.#router, this.#rules, this.#request);
    const intro = change
      ? joinSentences([change, t('The browser asks again for {url}.', { url })])
      : t('A browser asks for {url}.', { url });
    this.#sentences = [intro, ...describeVerdicts(this.#verdicts)];
  }

  #pick<T>(list: readonly T[]): T {
    return list[this.#random.intn(list.length)]!;
  }
}

export const simulation: Simulation<RouterPart> = {
  title: msg('Which rule wins?'),
  about: msg(
    'In each step, a browser requests a page. The table shows the rules of all Ingresses, and why each one wins or loses. Does the order of the rules matter? What happens if another team copies a rule?',
  ),
  begin: (router, seed) => new RouterWorld(router, seed),
};
