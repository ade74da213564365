import { type Diagnostic, forEachDiagnostic, setDiagnostics } from '@codemirror/lint';
import type { EditorView } from '@codemirror/view';

/** The two kinds of diagnostics. A type error is only a warning, because it never costs points. */
const kinds = {
  failure: { source: 'Verdict', severity: 'error' },
  type: { source: 'TypeScript', severity: 'warning', markClass: 'cm-typeError' },
} as const;

export type Mark = Pick<Diagnostic, 'from' | 'to' | 'message'>;

/** Replaces the diagnostics of one kind, keeping the others at their current positions. */
export function setMarks(view: EditorView, kind: keyof typeof kinds, marks: readonly Mark[]): void {
  const all = marks.map((mark): Diagnostic => ({ ...mark, ...kinds[kind] }));
  forEachDiagnostic(view.state, (other, from, to) => {
    if (other.source !== kinds[kind].source) all.push({ ...other, from, to });
  });
  view.dispatch(setDiagnostics(view.state, all));
}
