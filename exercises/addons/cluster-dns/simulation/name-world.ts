import type { Random } from 'course/kit';
import { Canvas, type Choice, type Frame, listNames, type SimulationRun } from '#simulation';
import { ClusterObjects, type Member } from './cluster-objects.ts';
import type { NameServer, NameServerPart } from './name-server-part.ts';

/** What clients ask for. Nothing ever has the last name. */
const names = ['web', 'db', 'db-1.db', 'cafe'] as const;

interface Answer {
  readonly name: string;
  readonly text: string;
}

/** Two Services, three Pods, and clients who ask for their names. */
export class NameWorld implements SimulationRun {
  readonly #objects = new ClusterObjects();
  readonly #server: NameServer;
  readonly #random: Random;
  readonly #answers: Answer[] = [];
  #lastAddress = 6;
  #said = ['The Service web has a cluster IP. The Service db is headless and has three Pods.'];

  constructor(Server: NameServerPart['ClusterDns'], random: Random) {
    this.#server = new Server(this.#objects.listers);
    this.#random = random;
  }

  step(): void {
    const member = this.#objects.members[this.#random.intn(3)]!;
    const chance = this.#random.intn(4);
    this.#said = [];
    if (chance === 0) this.#replace(member);
    if (chance === 1) this.#turn(member);
    this.#ask(names[this.#random.intn(names.length)]!);
  }

  choices(): Choice[] {
    const { web, members } = this.#objects;
    return [
      { id: 'web', label: web ? 'delete the Service web' : 'create the Service web' },
      ...members.map(({ name, isReady }) => ({
        id: name,
        label: isReady ? `make ${name} fail its probe` : `let ${name} pass its probe`,
      })),
      ...names.map((name) => ({ id: `ask-${name.replace('.', '-')}`, label: `look up ${name}` })),
    ];
  }

  choose(id: string): void {
    this.#said = [];
    const asked = names.find((name) => id === `ask-${name.replace('.', '-')}`);
    const member = this.#objects.members.find(({ name }) => name === id);
    if (asked) this.#ask(asked);
    else if (member) this.#turn(member);
    else this.#changeWeb();
  }

  frame(): Frame {
    return { sentences: this.#said, picture: this.#draw() };
  }

  #ask(name: string): void {
    const { status, records } = this.#server.answer(`${name}.default.svc.cluster.local`, 'A');
    const found = records.map(({ data }) => String(data));
    const text = found.length > 0 ? found.join(' ') : status;
    this.#answers.unshift({ name, text });
    this.#answers.splice(7);
    const answer =
      found.length > 0 ? `The answer is ${listNames(found)}.` : `${status}: no such name exists.`;
    this.#said.push(`A client looks up ${name}. ${answer}`);
  }

  /** The new Pod has the name of the old one, and another address. */
  #replace(member: Member): void {
    member.address = `10.0.0.${this.#nextNumber()}`;
    member.isReady = true;
    this.#said.push(`The Pod ${member.name} is replaced. The new one has ${member.address}.`);
  }

  #turn(member: Member): void {
    member.isReady = !member.isReady;
    this.#said.push(`The Pod ${member.name} is ${member.isReady ? 'ready again' : 'not ready'}.`);
  }

  #changeWeb(): void {
    const isThere = this.#objects.web !== undefined;
    this.#objects.web = isThere ? undefined : `10.96.0.${this.#nextNumber()}`;
    const created = `You create the Service web. It gets the cluster IP ${this.#objects.web}.`;
    this.#said.push(isThere ? 'You delete the Service web.' : created);
  }

  #nextNumber(): number {
    this.#lastAddress = (this.#lastAddress % 250) + 1;
    return this.#lastAddress;
  }

  #draw() {
    const { web, members } = this.#objects;
    const canvas = new Canvas();
    canvas.put(0, 0, 'Objects', 'strong');
    canvas.put(0, 2, `Service web   ${web ?? 'deleted'}`, web ? 'plain' : 'bad');
    canvas.put(0, 4, 'Service db    headless');
    for (const [row, { name, address, isReady }] of members.entries()) {
      canvas.put(2, 5 + row, `Pod ${name}  ${address}`);
      canvas.put(24, 5 + row, isReady ? 'ready' : 'not ready', isReady ? 'good' : 'bad');
    }
    canvas.put(36, 0, 'Answers, newest first', 'strong');
    for (const [row, { name, text }] of this.#answers.entries()) {
      canvas.put(36, 2 + row, name, row === 0 ? 'accent' : 'dim');
      canvas.put(45, 2 + row, text, row === 0 ? 'accent' : 'dim');
    }
    return canvas.lines();
  }
}
