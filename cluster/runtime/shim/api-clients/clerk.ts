import type { ProgramIo } from './program-io.ts';

const path = '/api/v1/namespaces/{namespace}/configmaps/show';
/** Too short to edit a file by hand, and long enough for two kubectl commands on a slow computer. */
const saleIntervalMs = 2000;

interface Show {
  readonly metadata: { readonly resourceVersion: string };
  readonly data?: { readonly tickets?: string };
}

interface Tickets {
  readonly price: number;
  readonly sold: number;
}

/**
 * Sells tickets, and counts them in the ConfigMap `show` with compare-and-swap. It accepts a new
 * price, but undoes any write that changes the count. The `box-office` goal reads its log.
 */
export async function runClerk(io: ProgramIo): Promise<never> {
  let last: Tickets | undefined;
  for (; ; await io.sleep(saleIntervalMs)) {
    try {
      last = await sellTicket(io, last);
    } catch (error) {
      io.log(`No sale: ${(error as Error).message}`);
    }
  }
}

async function sellTicket(io: ProgramIo, last: Tickets | undefined): Promise<Tickets> {
  const { metadata, data } = await io.callApi<Show>('GET', path);
  const stored = parseTickets(data?.tickets);
  const trusted = last && last.sold !== stored?.sold ? last : stored;
  if (!trusted) throw new Error(`expected "price=N sold=N", got "${data?.tickets}"`);
  const next = { price: trusted.price, sold: trusted.sold + 1 };
  const body = {
    metadata: { resourceVersion: metadata.resourceVersion },
    data: { tickets: `price=${next.price} sold=${next.sold}` },
  };
  await io.callApi('PATCH', path, { body });
  if (trusted !== stored)
    io.log(`Undid a write of ${JSON.stringify(data?.tickets ?? '')} after ${trusted.sold} sales`);
  io.log(`Sold ticket ${next.sold} for ${next.price}`);
  return next;
}

function parseTickets(text = ''): Tickets | undefined {
  const match = /^price=(\d+) +sold=(\d+)$/.exec(text.trim());
  return match ? { price: Number(match[1]), sold: Number(match[2]) } : undefined;
}
