import {
  type APIResource,
  type APIResourceList,
  type Random,
  type RequestInfo,
  seededRandom,
} from 'course/kit';
import { type Choice, type Frame, type Line, line, type SimulationRun, span } from '#simulation';
import { type Command, commands } from './commands.ts';
import { lists } from './table.ts';

/** What the exercise's file exports. */
export interface RequestPart {
  parseRequestInfo(method: string, url: string): RequestInfo;
  findRow(lists: readonly APIResourceList[], info: RequestInfo): APIResource | undefined;
  findPath(
    lists: readonly APIResourceList[],
    word: string,
    namespace: string,
    name: string,
  ): string | undefined;
}

/** How far a command has come. */
interface Journey {
  readonly command: Command;
  readonly url?: string;
  readonly info?: RequestInfo;
  readonly answer?: string;
}

/** Commands on their way to the apiserver, one after the other: from a word to a path, and from the path to a row. */
export class RequestWorld implements SimulationRun {
  readonly #part: RequestPart;
  readonly #random: Random;
  #journey: Journey | undefined;
  #said = "You're in the shop namespace. You haven't run anything yet.";

  constructor(part: RequestPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
  }

  step(): void {
    const journey = this.#journey;
    if (!journey || journey.answer !== undefined)
      this.#type(commands[this.#random.intn(commands.length)]!);
    else if (journey.url === undefined) this.#findUrl(journey.command);
    else if (!journey.info) this.#readRequest(journey, journey.url);
    else this.#findRow(journey, journey.info);
  }

  choices(): readonly Choice[] {
    return commands.map(({ id, text }) => ({ id, label: text }));
  }

  choose(id: string): void {
    this.#type(commands.find((each) => each.id === id)!);
  }

  frame(): Frame {
    return { sentences: [this.#said], picture: this.#journey ? draw(this.#journey) : [] };
  }

  #type(command: Command): void {
    this.#journey = { command };
    this.#said = `You run: kubectl ${command.text}.`;
  }

  #findUrl(command: Command): void {
    const { resourceArg, name, pathSuffix, method } = command;
    const path =
      resourceArg === undefined ? '' : this.#part.findPath(lists, resourceArg, 'shop', name);
    if (path === undefined) {
      this.#journey = { command, answer: 'no request' };
      this.#said = `kubectl can't find the word ${resourceArg} in the table, so it sends nothing.`;
      return;
    }
    const url = `${path}${pathSuffix}`;
    this.#journey = { command, url };
    const how =
      resourceArg === undefined
        ? 'You supplied the path'
        : `The word ${resourceArg} is in the table`;
    this.#said = `${how}, so kubectl sends ${method} ${url}.`;
  }

  #readRequest(journey: Journey, url: string): void {
    const info = this.#part.parseRequestInfo(journey.command.method, url);
    this.#journey = { ...journey, info };
    this.#said = info.isResourceRequest
      ? `The apiserver finds the verb ${info.verb} and the resource ${nameResource(info)}.`
      : `The apiserver finds the verb ${info.verb}. This path doesn't refer to a resource.`;
  }

  #findRow(journey: Journey, info: RequestInfo): void {
    const row = info.isResourceRequest ? this.#part.findRow(lists, info) : undefined;
    const [answer, why] = judge(info, row);
    this.#journey = { ...journey, answer };
    this.#said = why;
  }
}

function judge(info: RequestInfo, row: APIResource | undefined): [answer: string, why: string] {
  if (!info.isResourceRequest)
    return ['no row needed', "This path doesn't need a row, so the apiserver responds right away."];
  const name = nameResource(info);
  if (!row) return ['404', `The table has no row ${name}, so the apiserver responds with 404.`];
  if (!row.verbs.includes(info.verb))
    return ['405', `The row ${name} doesn't have the verb ${info.verb}, so the response is 405.`];
  const then = 'The apiserver goes ahead if a role allows it.';
  return [`row ${row.name}`, `The row ${row.name} has the verb ${info.verb}. ${then}`];
}

function nameResource({ resource, subresource }: RequestInfo): string {
  return subresource === '' ? resource : `${resource}/${subresource}`;
}

function draw({ command, url, info, answer }: Journey): Line[] {
  const lines = [line('you run      ', span(`kubectl ${command.text}`, 'strong'))];
  if (url !== undefined) {
    const [path = '', query] = url.split('?');
    lines.push(line('kubectl      ', span(`${command.method} ${path}`, 'accent')));
    if (query) lines.push(line('             ', span(`?${query}`, 'accent')));
  }
  if (info) {
    lines.push(line('apiserver    verb       ', span(info.verb, 'strong')));
    if (info.isResourceRequest) lines.push(...drawInfo(info));
  }
  if (answer !== undefined) lines.push(line('result       ', span(answer, 'strong')));
  return lines;
}

function drawInfo(info: RequestInfo): Line[] {
  const parts = { group: info.apiGroup, namespace: info.namespace, name: info.name };
  return [
    line('             resource   ', span(nameResource(info), 'strong')),
    ...Object.entries(parts).map(([part, text]) =>
      line(`             ${part.padEnd(11)}`, text === '' ? span('none', 'dim') : text),
    ),
  ];
}
