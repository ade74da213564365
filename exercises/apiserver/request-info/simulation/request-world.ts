import {
  type APIResource,
  type APIResourceList,
  type Random,
  type RequestInfo,
  seededRandom,
} from 'course/kit';
import {
  alignText,
  type Choice,
  type Frame,
  type Line,
  line,
  type Panel,
  type SimulationRun,
  type Span,
  span,
} from '#simulation';
import { type Command, commands } from './commands.ts';
import { resourceLists } from './resource-lists.ts';

/** The exports of the exercise's module that this simulation uses. */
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

/** A command and the results of the stages it has been through so far. */
interface CommandProgress {
  readonly command: Command;
  readonly url?: string;
  readonly info?: RequestInfo;
  readonly result?: string;
}

/**
 * Runs one kubectl command at a time: resolves its resource name to a path, then parses the path
 * and finds its row in the resource table.
 */
export class RequestWorld implements SimulationRun {
  readonly #part: RequestPart;
  readonly #random: Random;
  #progress: CommandProgress | undefined;
  #narration = "You're in the shop namespace. You haven't run anything yet.";

  constructor(part: RequestPart, seed: number) {
    this.#part = part;
    this.#random = seededRandom(seed);
  }

  step(): void {
    const progress = this.#progress;
    if (!progress || progress.result !== undefined)
      this.#startCommand(commands[this.#random.intn(commands.length)]!);
    else if (progress.url === undefined) this.#buildUrl(progress.command);
    else if (!progress.info) this.#parseRequest(progress, progress.url);
    else this.#findRow(progress, progress.info);
  }

  choices(): readonly Choice[] {
    return commands.map(({ id, text }) => ({ id, label: text }));
  }

  choose(id: string): void {
    this.#startCommand(commands.find((each) => each.id === id)!);
  }

  frame(): Frame {
    return {
      sentences: [this.#narration],
      picture: this.#progress ? drawProgress(this.#progress) : [],
      panels: buildPanels(this.#progress ?? {}),
    };
  }

  #startCommand(command: Command): void {
    this.#progress = { command };
    this.#narration = `You run: kubectl ${command.text}.`;
  }

  #buildUrl(command: Command): void {
    const { resourceArg, name, pathSuffix, method } = command;
    const path =
      resourceArg === undefined
        ? ''
        : this.#part.findPath(resourceLists, resourceArg, 'shop', name);
    if (path === undefined) {
      this.#progress = { command, result: 'no request' };
      this.#narration = `kubectl can't find the word ${resourceArg} in the table, so it sends nothing.`;
      return;
    }
    const url = `${path}${pathSuffix}`;
    this.#progress = { command, url };
    const intro =
      resourceArg === undefined
        ? 'You supplied the path'
        : `The word ${resourceArg} is in the table`;
    this.#narration = `${intro}, so kubectl sends ${method} ${url}.`;
  }

  #parseRequest(progress: CommandProgress, url: string): void {
    const info = this.#part.parseRequestInfo(progress.command.method, url);
    this.#progress = { ...progress, info };
    this.#narration = info.isResourceRequest
      ? `The apiserver finds the verb ${info.verb} and the resource ${formatResource(info)}.`
      : `The apiserver finds the verb ${info.verb}. This path doesn't refer to a resource.`;
  }

  #findRow(progress: CommandProgress, info: RequestInfo): void {
    const row = info.isResourceRequest ? this.#part.findRow(resourceLists, info) : undefined;
    const [result, explanation] = describeResult(info, row);
    this.#progress = { ...progress, result };
    this.#narration = explanation;
  }
}

function describeResult(
  info: RequestInfo,
  row: APIResource | undefined,
): [result: string, explanation: string] {
  if (!info.isResourceRequest)
    return ['no row needed', "This path doesn't need a row, so the apiserver responds right away."];
  const name = formatResource(info);
  if (!row) return ['404', `The table has no row ${name}, so the apiserver responds with 404.`];
  if (!row.verbs.includes(info.verb))
    return ['405', `The row ${name} doesn't have the verb ${info.verb}, so the response is 405.`];
  const nextStep = 'The apiserver goes ahead if a role allows it.';
  return [`row ${row.name}`, `The row ${row.name} has the verb ${info.verb}. ${nextStep}`];
}

function formatResource({ resource, subresource }: RequestInfo): string {
  return subresource === '' ? resource : `${resource}/${subresource}`;
}

function drawProgress({ command, url, info, result }: CommandProgress): Line[] {
  const lines = [line('you run      ', span(`kubectl ${command.text}`, 'strong'))];
  if (url !== undefined) {
    const [path = '', query] = url.split('?');
    lines.push(line('kubectl      ', span(`${command.method} ${path}`, 'accent')));
    if (query) lines.push(line('             ', span(`?${query}`, 'accent')));
  }
  for (const [i, [field, value]] of listFields(info).entries())
    lines.push(line(alignText([0, 13, 24], [i === 0 ? 'apiserver' : '', field, '']), value));
  if (result !== undefined) lines.push(line('result       ', span(result, 'strong')));
  return lines;
}

function buildPanels({ command, url, info, result }: Partial<CommandProgress>): Panel[] {
  const fields = listFields(info).map(([field, { text, tone }]) => span(`${field}: ${text}`, tone));
  const steps = Object.entries({
    'you run': command ? [span(`kubectl ${command.text}`, 'strong')] : [],
    kubectl: command && url ? [span(`${command.method} ${url}`, 'accent')] : [],
    apiserver: fields,
    result: result ? [span(result, 'strong')] : [],
  }).map(([name, facts], i) => ({
    name,
    facts,
    ...(facts.length > 0 && { mark: span(String(i + 1), 'accent') }),
  }));
  return [{ kind: 'steps', steps }];
}

function listFields(info: RequestInfo | undefined): [field: string, value: Span][] {
  if (!info) return [];
  const optional = (text: string) => (text === '' ? span('none', 'dim') : span(text));
  return Object.entries({
    verb: span(info.verb, 'strong'),
    ...(info.isResourceRequest && {
      resource: span(formatResource(info), 'strong'),
      group: optional(info.apiGroup),
      namespace: optional(info.namespace),
      name: optional(info.name),
    }),
  });
}
