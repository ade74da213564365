import type { Clock, Container, Probe } from 'course/kit';
import type {
  MachineCommand,
  MachineEvent,
} from '../../../../exercises/small-cluster/node/machine.ts';
import type { InsideAnswer, InsideRequest } from '../goal-cluster.ts';
import { type Ending, foreseeEnding, foreseeLog, hasPage, type Start } from './foresee-program.ts';

type Question = Extract<MachineCommand, { do: 'probe' }>;

/** The images that there are, with the port on which they listen. */
const images: Readonly<Record<string, number>> = {
  web: 8080,
  nginx: 80,
  pause: 0,
  busybox: 0,
  'polinux/stress': 0,
};
/** How long a program runs that ends by itself. */
const shortRunMs = 1000;

/** The machine of a node in tests of goals: it runs nothing, but tells what a real one would tell. */
export class VillageMachine {
  readonly #running = new Map<string, Start>();
  readonly #started: Start[] = [];
  readonly #addresses = new Map<string, string>();
  readonly #endings = new Map<string, Ending & { readonly at: number }>();
  #news: MachineEvent[] = [];
  /** What each container uses. Without it, an autoscaler gets no numbers. */
  readonly memoryBytes = 2 ** 20;

  constructor(readonly clock: Clock) {}

  get running(): string[] {
    return [...this.#running.keys()];
  }

  execute(orders: readonly MachineCommand[]): void {
    for (const order of orders) this.#news.push(...this.#carryOut(order, this.clock.now()));
  }

  takeEvents(): MachineEvent[] {
    for (const [id, ending] of this.#endings)
      if (ending.at <= this.clock.now()) this.#end(id, ending);
    const news = this.#news;
    this.#news = [];
    return news;
  }

  /** Whether a container listens there. */
  listens(address: string, port: number): boolean {
    return [...this.#running.values()].some(
      ({ sandbox, container }) =>
        this.#addresses.get(sandbox) === address && portsOf(container).includes(port),
    );
  }

  /** The containers of this name that run. */
  find(name: string): Start[] {
    return [...this.#running.values()].filter(({ container }) => container.name === name);
  }

  /** Knows a container's log, and `curl` to its own server, whose page has all files that the container was given. */
  inside({ at, command }: InsideRequest): InsideAnswer {
    const start = this.find(at.container).find(({ pod }) => pod.uid === at.uid);
    const answer = (output: string) => ({
      exitCode: start ? 0 : null,
      output,
      errors: '',
      isConfined: true,
    });
    if (!start || !command) return answer(start ? foreseeLog(start) : '');
    // There are no disks and no network: a volume has each file, and the trace of a call has decided already.
    if (command[2]?.startsWith('cat "$POD_FILES')) return answer('made up');
    if (command[0] !== 'curl') throw new Error(`made-up machines cannot run ${command.join(' ')}`);
    const { hostname, port, pathname: path } = new URL(command.at(-1)!);
    if (!['localhost', this.#addresses.get(start.sandbox), '127.0.0.1'].includes(hostname))
      return answer('\n200');
    const failure = this.#findFailure(start, { httpGet: { port: Number(port || 80), path } });
    return answer(failure ? '' : `${start.files.map(({ text }) => text).join('')}\n200`);
  }

  /** A container ends by itself with an error. */
  fail(id: string): void {
    this.#end(id, { exitCode: 1, reason: 'Error' });
  }

  #end(id: string, ending: Ending): void {
    this.#endings.delete(id);
    if (this.#running.delete(id))
      this.#news.push({ news: 'ended', id, at: this.clock.now(), ...ending });
  }

  #carryOut(order: MachineCommand, at: number): MachineEvent[] {
    switch (order.do) {
      case 'run-sandbox':
        this.#addresses.set(order.sandbox, order.ip);
        return [];
      case 'start-container':
        return [this.#start(order, at)];
      case 'stop-container':
        if (!this.#running.delete(order.id)) return [];
        return [{ news: 'ended', id: order.id, at, exitCode: 0, reason: 'Completed' }];
      case 'probe':
        return [this.#answer(order)];
      default:
        return [];
    }
  }

  #start(order: Start, at: number): MachineEvent {
    const { id, container } = order;
    const [name = ''] = (container.image ?? '').split(':');
    if (!(name in images)) return { news: 'no-image', id, at, message: `no image ${name}` };
    this.#running.set(id, order);
    this.#started.push(order);
    const ending = foreseeEnding(order);
    const runMs = shortRunMs + 1000 * (ending?.sleepSeconds ?? 0);
    if (ending) this.#endings.set(id, { ...ending, at: at + runMs });
    return { news: 'started', id, at };
  }

  #answer({ question, container, probe }: Question): MachineEvent {
    const message = this.#findFailure(this.#running.get(container), probe);
    return { news: 'answered', question, result: message ? 'failure' : 'success', message };
  }

  /** What a probe of this container would complain of; '' for nothing. */
  #findFailure(asked: Start | undefined, { exec, httpGet, tcpSocket }: Probe): string {
    if (exec) return '';
    const { port = 0 } = httpGet ?? tcpSocket ?? {};
    const number = asked?.container.ports?.find(({ name }) => name === port)?.containerPort ?? port;
    if (!asked || !portsOf(asked.container).includes(Number(number))) return 'connection refused';
    const isAlone = this.#started.every(
      ({ pod, container }) => pod.uid !== asked.pod.uid || container.name === asked.container.name,
    );
    return hasPage(asked, httpGet?.path ?? '/', isAlone)
      ? ''
      : 'HTTP probe failed with statuscode: 404';
  }
}

function portsOf({ image = '', ports = [], command = [] }: Container): number[] {
  if (command[0] === 'sleep') return [];
  const named = ports.map(({ containerPort }) => containerPort);
  return named.length > 0 ? named : [images[image.split(':')[0]!] ?? 0];
}
