import type { Random } from 'course/kit';
import type { ClusterDns } from '#exercise/addons/cluster-dns';
import {
  banner,
  Canvas,
  type Choice,
  type Drawing,
  type Frame,
  joinSentences,
  joinWithAnd,
  line,
  type SimulationRun,
  span,
  t,
} from '#simulation';
import { ClusterObjects, type DbPod } from './cluster-objects.ts';

/** The names that clients look up. The last one never exists. */
const names = ['web', 'db', 'db-1.db', 'cafe'] as const;

interface Answer {
  readonly name: string;
  readonly text: string;
}

/** Simulates two Services, three Pods and clients that look up their names. */
export class DnsWorld implements SimulationRun {
  readonly #objects = new ClusterObjects();
  readonly #server: ClusterDns;
  readonly #random: Random;
  readonly #answers: Answer[] = [];
  #lastHostNumber = 6;
  #narration = [
    t('The Service web has a cluster IP. The Service db is headless and has three Pods.'),
  ];

  constructor(Server: typeof ClusterDns, random: Random) {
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
      {
        id: 'web',
        label: webClusterIP ? t('delete the Service web') : t('create the Service web'),
        target: 'Service web',
      },
      ...dbPods.map(({ name, isReady }) => ({
        id: name,
        label: isReady
          ? t('make {name} fail its probe', { name })
          : t('let {name} pass its probe', { name }),
        target: `Pod ${name}`,
      })),
      ...names.map((name) => ({
        id: `ask-${name.replace('.', '-')}`,
        label: t('look up {name}', { name }),
      })),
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
        ? t('The answer is {addresses}.', { addresses: joinWithAnd(addresses) })
        : t('{status}: no such name exists.', { status });
    this.#narration.push(joinSentences([t('A client looks up {name}.', { name }), answer]));
  }

  /** Replaces a Pod. The new one has the same name but a different address. */
  #replace(pod: DbPod): void {
    pod.address = `10.0.0.${this.#nextHostNumber()}`;
    pod.isReady = true;
    this.#narration.push(
      t('The Pod {name} is replaced. The new one has {address}.', {
        name: pod.name,
        address: pod.address,
      }),
    );
  }

  #toggleReady(pod: DbPod): void {
    pod.isReady = !pod.isReady;
    const { name } = pod;
    this.#narration.push(
      pod.isReady
        ? t('The Pod {name} is ready again.', { name })
        : t('The Pod {name} is not ready.', { name }),
    );
  }

  #toggleWebService(): void {
    const exists = this.#objects.webClusterIP !== undefined;
    const address = exists ? undefined : `10.96.0.${this.#nextHostNumber()}`;
    this.#objects.webClusterIP = address;
    this.#narration.push(
      address
        ? t('You create the Service web. It gets the cluster IP {address}.', { address })
        : t('You delete the Service web.'),
    );
  }

  #nextHostNumber(): number {
    this.#lastHostNumber = (this.#lastHostNumber % 250) + 1;
    return this.#lastHostNumber;
  }

  #draw(): Drawing {
    const { webClusterIP, dbPods } = this.#objects;
    const web = span(webClusterIP ?? t('service::deleted'), webClusterIP ? 'plain' : 'bad');
    const pods = dbPods.map(({ name, address, isReady }) => ({
      name: `Pod ${name}`,
      facts: line(address, isReady ? span(t('pod::ready'), 'good') : span(t('not ready'), 'bad')),
    }));
    const header = [span(t('Answers, newest first'), 'strong')];
    const rows = this.#answers.map(({ name, text }, age) =>
      [name, text].map((cell) => span(cell, age === 0 ? 'accent' : 'dim')),
    );

    const canvas = new Canvas();
    canvas.put(0, 0, t('dns::Objects'), 'strong');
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
