import { type APIResource, type Random, type RequestInfo, seededRandom } from 'course/kit';
import {
  alignText,
  type Choice,
  type Frame,
  type Line,
  line,
  type Panel,
  padText,
  type SimulationRun,
  type Span,
  span,
  t,
} from '#simulation';
import { type Command, commands } from './commands.ts';
import { resourceLists } from './resource-lists.ts';

/** The exercise's module. */
export type RequestPart = typeof import('#exercise/apiserver/request-info');

const stageColumns = 13;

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
  #narration = t("You're in the shop namespace. You haven't run anything yet.");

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
    this.#narration = t('You run: kubectl {command}.', { command: command.text });
  }

  #buildUrl(command: Command): void {
    const { resourceArg, name, pathSuffix, method } = command;
    const path =
      resourceArg === undefined
        ? ''
        : this.#part.findPath(resourceLists, resourceArg, 'shop', name);
    if (path === undefined) {
      this.#progress = { command, result: t('result::no request') };
      this.#narration = t("kubectl can't find the word {word} in the table, so it sends nothing.", {
        word: resourceArg!,
      });
      return;
    }
    const url = `${path}${pathSuffix}`;
    this.#progress = { command, url };
    this.#narration =
      resourceArg === undefined
        ? t('You supplied the path, so kubectl sends {method} {url}.', { method, url })
        : t('The word {word} is in the table, so kubectl sends {method} {url}.', {
            word: resourceArg,
            method,
            url,
          });
  }

  #parseRequest(progress: CommandProgress, url: string): void {
    const info = this.#part.parseRequestInfo(progress.command.method, url);
    this.#progress = { ...progress, info };
    const { verb } = info;
    this.#narration = info.isResourceRequest
      ? t('The apiserver finds the verb {verb} and the resource {resource}.', {
          verb,
          resource: formatResource(info),
        })
      : t("The apiserver finds the verb {verb}. This path doesn't refer to a resource.", { verb });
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
    return [
      t('result::no row needed'),
      t("This path doesn't need a row, so the apiserver responds right away."),
    ];
  const name = formatResource(info);
  const { verb } = info;
  if (!row)
    return ['404', t('The table has no row {name}, so the apiserver responds with 404.', { name })];
  if (!row.verbs.includes(verb))
    return [
      '405',
      t("The row {name} doesn't have the verb {verb}, so the response is 405.", { name, verb }),
    ];
  return [
    t('result::row {name}', { name: row.name }),
    t('The row {name} has the verb {verb}. The apiserver goes ahead if a role allows it.', {
      name: row.name,
      verb,
    }),
  ];
}

function formatResource({ resource, subresource }: RequestInfo): string {
  return subresource === '' ? resource : `${resource}/${subresource}`;
}

function drawProgress({ command, url, info, result }: CommandProgress): Line[] {
  const row = (stage: string, text: Span) => line(padText(stage, stageColumns), text);
  const lines = [row(t('stage::you run'), span(`kubectl ${command.text}`, 'strong'))];
  if (url !== undefined) {
    const [path = '', query] = url.split('?');
    lines.push(row('kubectl', span(`${command.method} ${path}`, 'accent')));
    if (query) lines.push(row('', span(`?${query}`, 'accent')));
  }
  for (const [i, [field, value]] of listFields(info).entries())
    lines.push(
      line(alignText([0, stageColumns, 24], [i === 0 ? 'apiserver' : '', field, '']), value),
    );
  if (result !== undefined) lines.push(row(t('stage::result'), span(result, 'strong')));
  return lines;
}

function buildPanels({ command, url, info, result }: Partial<CommandProgress>): Panel[] {
  const fields = listFields(info).map(([field, { text, tone }]) =>
    span(t('{field}: {value}', { field, value: text }), tone),
  );
  const stages: [name: string, facts: Span[]][] = [
    [t('stage::you run'), command ? [span(`kubectl ${command.text}`, 'strong')] : []],
    ['kubectl', command && url ? [span(`${command.method} ${url}`, 'accent')] : []],
    ['apiserver', fields],
    [t('stage::result'), result ? [span(result, 'strong')] : []],
  ];
  const steps = stages.map(([name, facts], i) => ({
    name,
    facts,
    ...(facts.length > 0 && { mark: span(String(i + 1), 'accent') }),
  }));
  return [{ kind: 'steps', steps }];
}

function listFields(info: RequestInfo | undefined): [field: string, value: Span][] {
  if (!info) return [];
  const optional = (text: string) => (text === '' ? span(t('field::none'), 'dim') : span(text));
  const verb: [string, Span] = [t('field::verb'), span(info.verb, 'strong')];
  if (!info.isResourceRequest) return [verb];
  return [
    verb,
    [t('field::resource'), span(formatResource(info), 'strong')],
    [t('field::group'), optional(info.apiGroup)],
    [t('field::namespace'), optional(info.namespace)],
    [t('field::name'), optional(info.name)],
  ];
}
