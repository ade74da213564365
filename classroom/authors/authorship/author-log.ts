import { type Authorship, createUploadId } from '../../store/authorship.ts';
import {
  type AuthorEvidence,
  compareWithAnswer,
  decideAuthors,
  recallEvidence,
  type TeamContext,
} from './decide-authors.ts';

/** Where an upload was found, and what's in it. */
export interface FoundUpload extends Pick<Authorship, 'key' | 'name' | 'path'> {
  readonly tree: string;
  /** True for a folder or a repository, which changes over time but keeps its owner. */
  readonly isFolder: boolean;
  /** True for a git repository, whose next commit continues the same work. */
  readonly isRepository?: boolean;
}

/** Recognizes a run's uploads among the stored ones, and decides the authors of each one once. */
export class AuthorLog {
  readonly #byId = new Map<string, Authorship>();
  /** The ids of the uploads with each key. */
  readonly #byKey = new Map<string, string[]>();
  /** The id of the latest upload at each path. */
  readonly #byPath = new Map<string, string>();
  /** The id of each sender's latest upload, or of a later one that the teacher said they wrote. */
  readonly #bySender = new Map<string, string>();
  readonly #decided = new Set<string>();

  /** `paths` has the uploads in this run's download. Any other may have been renamed. */
  constructor(
    uploads: readonly Authorship[],
    private readonly paths: ReadonlySet<string> = new Set(),
  ) {
    for (const upload of uploads) this.#add(upload);
  }

  /** Returns every record, in the order in which the uploads arrived. */
  list(): Authorship[] {
    return [...this.#byId.values()];
  }

  /** Finds the record that an upload goes by if its name doesn't match anyone, such as a dropout's. */
  findUnmatched(found: FoundUpload): Authorship | undefined {
    const sameFolder = found.isFolder ? this.#get(this.#byPath.get(found.path)) : undefined;
    return this.#find(found, ({ name }) => name === found.name) ?? sameFolder;
  }

  /** Decides an upload's authors, and returns its id. Without `evidence`, pass a known upload. */
  decide(found: FoundUpload, evidence: AuthorEvidence | undefined, context: TeamContext): string {
    const current = evidence ?? recallEvidence(this.findUnmatched(found)!, context.teams);
    const { key, name, path } = found;
    const known = this.#find(
      found,
      (one) => one.name === name || getSender(one) === getSender(current),
    );
    const record = known ? { ...known, key, name, path } : this.#create(found, current, context);
    // Once all its authors have left the class, it belongs to whomever it matches now.
    const isAbandoned = !record.authors.some((id) => context.teams.has(id));
    const upload = decideAuthors(
      isAbandoned ? { ...record, ...provisional } : record,
      current,
      context,
    );
    this.#add(upload);
    this.#decided.add(upload.id);
    return upload.id;
  }

  #find(
    { key, tree, path }: FoundUpload,
    isRenamed: (one: Authorship) => boolean,
  ): Authorship | undefined {
    const list = (one: string) => (this.#byKey.get(one) ?? []).map((id) => this.#byId.get(id)!);
    const candidates = [...list(key), ...list(tree).filter(({ named }) => named === null)];
    return (
      candidates.find((one) => one.path === path) ??
      candidates.find((one) => !this.paths.has(one.path) && isRenamed(one))
    );
  }

  /** A new upload starts from its sender's last record, so that moves and disputes carry over. */
  #create(found: FoundUpload, evidence: AuthorEvidence, { teams }: TeamContext): Authorship {
    const { key, name, path } = found;
    const firstId = createUploadId(key, path);
    // A renamed upload keeps its id, and a copy of it may turn up in its old place.
    const id = this.#byId.has(firstId)
      ? createUploadId(key, `${path} ${this.#byId.size}`)
      : firstId;
    const place = { id, key, name, path, previous: undefined };
    const last = this.#findLast(path, evidence);
    // A file that matches no one only has a name in common with the last one.
    const isUnmatched = !found.isFolder && teams.listAuthors(evidence).length === 0;
    if (!last || isUnmatched) return { ...place, ...provisional };
    // An answer about the work from before a move doesn't say which team the next upload is for.
    const hasMoved =
      last.previous !== undefined && !teams.areSame(teams.listAuthors(evidence), last.authors);
    const isDisputed = last.isDisputed || hasMoved;
    const next = { ...last, ...place, named: last.named ?? [], isDisputed };
    const isNextCommit = found.isRepository && last.path === path;
    return last.decidedBy === 'answer' && !isNextCommit
      ? compareWithAnswer(next, evidence, teams)
      : next;
  }

  #findLast(path: string, evidence: AuthorEvidence): Authorship | undefined {
    const replaced = this.#get(this.#byPath.get(path));
    if (replaced?.decidedBy === 'answer') return replaced;
    return this.#get(this.#bySender.get(getSender(evidence))) ?? replaced;
  }

  #add(upload: Authorship): void {
    const { id, key, path } = upload;
    const isNew = !this.#byId.has(id);
    this.#byId.set(id, upload);
    if (!key) return;
    this.#byKey.getOrInsert(key, []).push(id);
    if (isNew || !this.#byPath.has(path)) this.#byPath.set(path, id);
    if (isNew || !this.#bySender.has(getSender(upload))) this.#bySender.set(getSender(upload), id);
    // After a move, the roster knows better than the answer who works together.
    if (!isNew || upload.decidedBy !== 'answer' || upload.previous) return;
    for (const author of upload.authors)
      this.#bySender.set(getSender({ senders: [author], team: '' }), id);
  }

  #get(id: string | undefined): Authorship | undefined {
    return id === undefined ? undefined : this.#byId.get(id);
  }

  /** Decides the uploads that weren't in the download, such as replaced and empty ones. */
  decideRest(context: TeamContext): void {
    const rest = this.list().filter(({ id }) => !this.#decided.has(id));
    for (const upload of rest.filter(({ key }) => key))
      this.#byId.set(
        upload.id,
        decideAuthors(upload, recallEvidence(upload, context.teams), context),
      );
    const disputed = this.list().filter(({ key, isDisputed }) => key && isDisputed);
    for (const upload of rest.filter(({ key }) => !key)) {
      // Who keeps a team's extension is just as open as who keeps its work.
      const isOpen = disputed.some(({ authors }) => context.teams.areSame(authors, upload.authors));
      const held = isOpen ? { ...context, rosterAnswer: undefined } : context;
      this.#byId.set(upload.id, decideAuthors(upload, recallEvidence(upload, context.teams), held));
    }
  }
}

const provisional = {
  authors: [],
  decidedBy: null,
  isDisputed: false,
  senders: [],
  team: '',
  named: [],
  clue: '',
} as const;

function getSender({ senders, team }: Pick<Authorship, 'senders' | 'team'>): string {
  return JSON.stringify(senders.length > 0 ? senders.toSorted() : team);
}
