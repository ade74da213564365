import type { Random } from 'course/kit';
import {
  banner,
  Canvas,
  type Choice,
  type Drawing,
  type Frame,
  formatList,
  line,
  type SimulationRun,
  span,
} from '#simulation';
import { ClusterObjects, type DbPod } from './cluster-objects.ts';
import type { DnsServer, DnsServerPart } from './dns-server-part.ts';

/** The names that clients look up. The last one never exists. */
const names = ['web', 'db', 'db-1.db', 'cafe'] as const;

interface Answer {
  readonly name: string;
  readonly text: string;
}

/** Simulates two Services, three Pods and clients that look up their names. */
export class DnsWorld implements SimulationRun {
  readonly #objects = new ClusterObjects();
  readonly #server: DnsServer;
  readonly #random: Random;
  readonly #answers: Answer[] = [];
  #lastHostNumber = 6;
  #narration = ['The Service web has a cluster IP. The Service db is headless and has three Pods.'];

  constructor(Server: DnsServerPart['ClusterDns'], random: Random) {
    this.#server = new Server(this.#objects.listers);
    this.#random = random;
  }

  step(): void {
    const pod = this.#objects.dbPods[this.#random.intn(3)]!;
    const roll = this.#random.intn(4);
    this.#narration = [];
    if (roll === 0) this.#replace(pod);
    if (roll === 1) this.#toggleReady(pod);
    this.#lookUp(names[this.#random.intn(names.length)]!);
  }

  choices(): Choice[] {
    const { webClusterIP, dbPods } = this.#objects;
    return [
      { id: 'web', label: webClusterIP ? 'delete the Service web' : 'create the Service web' },
      ...dbPods.map(({ name, isReady }) => ({
        id: name,
        label: isReady ? `make ${name} fail its probe` : `let ${name} pass its probe`,
      })),
      ...names.map((name) => ({ id: `ask-${name.replace('.', '-')}`, label: `look up ${name}` })),
    ];
  }

  choose(id: string): void {
    this.#narration = [];
    const queriedName = names.find((name) => id === `ask-${name.replace('.', '-')}`);
    const pod = this.#objects.dbPods.find(({ name }) => name === id);
    if (queriedName) this.#lookUp(queriedName);
    else if (pod) this.#toggleReady(pod);
    else this.#toggleWebService();
  }

  frame(): Frame {
    return { sentences: this.#narration, ...this.#draw() };
  }

  #lookUp(name: string): void {
    const { status, records } = this.#server.answer(`${name}.default.svc.cluster.local`, 'A');
    const addresses = records.map(({ data }) => String(data));
    const text = addresses.length > 0 ? addresses.join(' ') : status;
    this.#answers.unshift({ name, text });
    this.#answers.splice(7);
    const answer =
      addresses.length > 0
        ? `The answer is ${formatList(addresses)}.`
        : `${status}: no such name exists.`;
    this.#narration.push(`A client looks up ${name}. ${answer}`);
  }

  /** Replaces a Pod. The new one has the same name but a different address. */
  #replace(pod: DbPod): void {
    pod.address = `10.0.0.${this.#nextHostNumber()}`;
    pod.isReady = true;
    this.#narration.push(`The Pod ${pod.name} is replaced. The new one has ${pod.address}.`);
  }

  #toggleReady(pod: DbPod): void {
    pod.isReady = !pod.isReady;
    this.#narration.push(`The Pod ${pod.name} is ${pod.isReady ? 'ready again' : 'not ready'}.`);
  }

  #toggleWebService(): void {
    const exists = this.#objects.webClusterIP !== undefined;
    this.#objects.webClusterIP = exists ? undefined : `10.96.0.${this.#nextHostNumber()}`;
    const created = `You create the Service web. It gets the cluster IP ${this.#objects.webClusterIP}.`;
    this.#narration.push(exists ? 'You delete the Service web.' : created);
  }

  #nextHostNumber(): number {
    this.#lastHostNumber = (this.#lastHostNumber % 250) + 1;
    return this.#lastHostNumber;
  }

  #draw(): Drawing {
    const { webClusterIP, dbPods } = this.#objects;
    const web = span(webClusterIP ?? 'deleted', webClusterIP ? 'plain' : 'bad');
    const pods = dbPods.map(({ name, address, isReady }) => ({
      name: `Pod ${name}`,
      facts: line(address, isReady ? span('ready', 'good') : span('not ready', 'bad')),
    }));
    const header = [span('Answers, newest first', 'strong')];
    const rows = this.#answers.map(({ name, text }, age) =>
      [name, text].map((cell) => span(cell, age === 0 ? 'accent' : 'dim')),
    );

    const canvas = new Canvas();
    canvas.put(0, 0, 'Objects', 'strong');
    canvas.put(0, 2, `Service web   ${web.text}`, web.tone);
    canvas.put(0, 4, 'Service db    headless');
    canvas.putRows(
      [2, 12, 24],
      5,
      pods.map(({ name, facts }) => [name, ...facts]),
    );
    canvas.putRows([36, 45], 0, [header, [], ...rows]);
    return {
      picture: canvas.lines(),
      panels: [
        banner('Service web', web),
        banner('Service db', 'headless'),
        { kind: 'cards', cards: pods },
        { kind: 'table', widths: [1, 4], header, rows },
      ],
    };
  }
}
