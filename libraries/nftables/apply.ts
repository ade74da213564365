import type { NftOperation, NftRule } from 'course/kit';
import { checkChains } from './check-chains.ts';
import { NftError } from './nft-error.ts';
import { renderKey, renderOperation } from './render.ts';
import { emptyTable, type NftTable } from './table.ts';

interface Draft {
  readonly chains: Map<string, NftRule[]>;
  readonly maps: Map<string, Map<string, string>>;
}

/** Returns the table after a validated transaction, or throws an NftError if the kernel would reject it. */
export function applyTransaction(table: NftTable, operations: readonly NftOperation[]): NftTable {
  const draft: Draft = {
    chains: new Map([...table.chains].map(([name, rules]) => [name, [...rules]])),
    maps: new Map([...table.maps].map(([name, elements]) => [name, new Map(elements)])),
  };
  for (const operation of operations) {
    try {
      applyOperation(draft, operation);
    } catch (cause) {
      if (!(cause instanceof NftError)) throw cause;
      throw new NftError(`"${renderOperation(operation)}" fails, because ${cause.message}.`, {
        cause,
      });
    }
  }
  checkChains(draft);
  return draft;
}

function applyOperation(draft: Draft, operation: NftOperation): void {
  switch (operation.op) {
    case 'add chain':
      if (!draft.chains.has(operation.chain)) draft.chains.set(operation.chain, []);
      break;
    case 'flush chain':
      getChain(draft, operation.chain).length = 0;
      break;
    case 'delete chain':
      deleteChain(draft, operation.chain);
      break;
    case 'add rule':
      addRule(draft, operation.chain, operation.rule);
      break;
    case 'add map':
      if (!draft.maps.has(operation.map)) draft.maps.set(operation.map, new Map());
      break;
    case 'flush map':
      getMap(draft, operation.map).clear();
      break;
    case 'add element':
      addElement(draft, operation.map, renderKey(operation.key), operation.goto);
      break;
    case 'delete element':
      if (!getMap(draft, operation.map).delete(renderKey(operation.key)))
        throw new NftError("the map doesn't have that key");
  }
}

function addRule(draft: Draft, chain: string, rule: NftRule): void {
  getChain(draft, chain).push(rule);
  if (rule.action.type === 'goto') getChain(draft, rule.action.chain);
  if (rule.action.type === 'vmap') getMap(draft, rule.action.map);
}

function addElement(draft: Draft, map: string, key: string, chain: string): void {
  const elements = getMap(draft, map);
  getChain(draft, chain);
  const existing = elements.get(key) ?? chain;
  if (existing !== chain)
    throw new NftError(`that key still leads to ${existing}. Delete the old element first`);
  elements.set(key, chain);
}

function deleteChain(draft: Draft, chain: string): void {
  getChain(draft, chain);
  const user = findUser(draft, chain);
  if (user) throw new NftError(`${user} still leads to that chain`);
  draft.chains.delete(chain);
}

function findUser({ chains, maps }: Draft, chain: string): string | undefined {
  if (emptyTable.chains.has(chain)) return 'a hook';
  for (const [name, elements] of maps) {
    for (const [key, target] of elements) {
      if (target === chain) return `the element ${key} of ${name}`;
    }
  }
  for (const [name, rules] of chains) {
    if (rules.some(({ action }) => action.type === 'goto' && action.chain === chain))
      return `a rule in ${name}`;
  }
  return undefined;
}

function getChain({ chains }: Draft, name: string): NftRule[] {
  const rules = chains.get(name);
  if (!rules) throw new NftError(`the chain ${name} doesn't exist at that point`);
  return rules;
}

function getMap({ maps }: Draft, name: string): Map<string, string> {
  const elements = maps.get(name);
  if (!elements) throw new NftError(`the map ${name} doesn't exist at that point`);
  return elements;
}
