import type { SourcePosition } from './template-error.ts';

/** A node in the syntax tree of a Go template. */
export type Node =
  | { readonly kind: 'text'; readonly text: string }
  | { readonly kind: 'print'; readonly pipe: Pipeline }
  | { readonly kind: 'if' | 'with' | 'range'; readonly branches: readonly Branch[] }
  | {
      readonly kind: 'template';
      readonly name: string;
      readonly pipe?: Pipeline;
      readonly at: SourcePosition;
    };

/** One branch of an `if`, `with` or `range`. The `else` branch has no `pipe`. */
export interface Branch {
  readonly pipe?: Pipeline;
  readonly body: readonly Node[];
}

/** A pipeline such as `$x := .Values.name | default "web" | quote`. */
export interface Pipeline {
  /** The variables that receive the result. */
  readonly variables: readonly string[];
  /** True for `:=`, which declares variables, and false for `=`, which assigns to existing ones. */
  readonly isDeclaration: boolean;
  readonly commands: readonly Command[];
  readonly at: SourcePosition;
}

/** A value, or a function followed by its arguments. */
export type Command = readonly Operand[];

/** One of the space-separated elements of a command. */
export type Operand =
  | { readonly kind: 'value'; readonly value: unknown }
  | { readonly kind: 'dot' }
  | { readonly kind: 'variable' | 'function'; readonly name: string }
  | { readonly kind: 'pipe'; readonly pipe: Pipeline }
  | { readonly kind: 'fields'; readonly of: Operand; readonly names: readonly string[] };
