// Only the workbench writes the workspace. So a page leaves a note in localStorage, and the workbench takes it in.
/// <reference lib="dom" />
import * as v from 'valibot';
import { answerQuestion, markLessonRead, type Progress } from '../../learner/index.ts';
import { storageName } from './database.ts';

const NoteSchema = v.object({
  at: v.number(),
  lesson: v.string(),
  /** Without it, the lesson was read to its end. */
  answer: v.optional(
    v.object({ question: v.string(), choice: v.pipe(v.number(), v.integer(), v.minValue(0)) }),
  ),
});

/** What a reader did on a page. */
export type Note = v.InferOutput<typeof NoteSchema>;

/** Each note has a key of its own, so tabs never overwrite each other. */
export type KeptNote = Note & { readonly key: string };

const prefix = () => `${storageName()} note `;

/** Gives false where the storage is full or forbidden. */
export function leaveNote(note: Note): boolean {
  try {
    localStorage.setItem(`${prefix()}${note.at} ${Math.random()}`, JSON.stringify(note));
    return true;
  } catch {
    return false;
  }
}

/** A note that this version cannot read stays for the version that wrote it. */
export function listNotes(): KeptNote[] {
  try {
    const keys = Object.keys(localStorage).filter((key) => key.startsWith(prefix()));
    return keys.flatMap((key) => {
      const read = v.safeParse(v.pipe(v.string(), v.parseJson(), NoteSchema), localStorage[key]);
      return read.success ? [{ ...read.output, key }] : [];
    });
  } catch {
    return [];
  }
}

/** Calls `listener` when another tab leaves a note. */
export function watchNotes(listener: () => void, signal?: AbortSignal): void {
  const hear = ({ key, newValue }: StorageEvent) => {
    if (newValue !== null && key?.startsWith(prefix())) listener();
  };
  addEventListener('storage', hear, { signal });
}

/** The progress after these notes, the oldest first. */
export function applyNotes(progress: Progress, notes: readonly Note[]): Progress {
  return notes.toSorted((a, b) => a.at - b.at).reduce(applyNote, progress);
}

function applyNote(progress: Progress, { at, lesson, answer }: Note): Progress {
  return answer
    ? answerQuestion(progress, lesson, answer.question, answer.choice)
    : markLessonRead(progress, lesson, at);
}
