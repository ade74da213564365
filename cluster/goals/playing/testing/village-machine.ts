import type { Clock, Container } from 'course/kit';
import type {
  MachineNews,
  MachineOrder,
} from '../../../../exercises/small-cluster/node/machine.ts';

type Start = Extract<MachineOrder, { do: 'start-container' }>;
type Question = Extract<MachineOrder, { do: 'probe' }>;

/** Images that run until they are stopped, with the port on which they listen. */
const images: Readonly<Record<string, number>> = { web: 8080, pause: 0, busybox: 0 };

/** The machine of a node in tests of goals: it runs nothing, but tells what a real one would tell. */
export class VillageMachine {
  readonly #running = new Map<string, Start>();
  readonly #addresses = new Map<string, string>();
  #news: MachineNews[] = [];

  constructor(readonly clock: Clock) {}

  carryOut(orders: readonly MachineOrder[]): void {
    for (const order of orders) this.#news.push(...this.#carryOut(order, this.clock.now()));
  }

  takeNews(): MachineNews[] {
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

  /** A container ends by itself with an error. */
  fail(id: string): void {
    this.#running.delete(id);
    this.#news.push({ news: 'ended', id, at: this.clock.now(), exitCode: 1, reason: 'Error' });
  }

  #carryOut(order: MachineOrder, at: number): MachineNews[] {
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

  #start(order: Start, at: number): MachineNews {
    const { id, container } = order;
    const [name = ''] = (container.image ?? '').split(':');
    if (!(name in images)) return { news: 'no-image', id, at, message: `no image ${name}` };
    this.#running.set(id, order);
    return { news: 'started', id, at };
  }

  #answer({ question, container, probe }: Question): MachineNews {
    const asked = this.#running.get(container)?.container ?? { name: '' };
    const { port = 0 } = probe.httpGet ?? probe.tcpSocket ?? {};
    const isThere = portsOf(asked).includes(Number(port));
    const message = isThere ? '' : 'connection refused';
    return { news: 'answered', question, result: isThere ? 'success' : 'failure', message };
  }
}

function portsOf({ image = '', ports = [] }: Container): number[] {
  const named = ports.map(({ containerPort }) => containerPort);
  return named.length > 0 ? named : [images[image.split(':')[0]!] ?? 0];
}
