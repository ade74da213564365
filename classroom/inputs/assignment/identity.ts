import * as v from 'valibot';
import { listOf } from '../common/stored-json.ts';
import { platforms } from './account.ts';
import { abbreviate } from './answers.ts';
import type { RosterLearner } from './roster-learner.ts';

/** What one roster says about who a student is. */
export interface Identity
  extends Pick<RosterLearner, 'id' | 'name' | 'email' | 'logins' | 'accounts' | 'former'> {
  /** False for the owner of a submission who isn't on the roster. */
  readonly inRoster?: boolean;
}

const RowSchema = v.object({
  id: v.string(),
  name: v.string(),
  email: v.string(),
  logins: v.exactOptional(listOf(v.string())),
  accounts: v.exactOptional(
    listOf(v.object({ platform: v.picklist(platforms), name: v.string() })),
  ),
});

export const IdentitySchema: v.GenericSchema<unknown, Identity> = v.object({
  ...RowSchema.entries,
  former: v.exactOptional(listOf(RowSchema)),
});

/** Every roster that a class was graded with, oldest first. It's empty for a run without one. */
export type Rosters = readonly (readonly Identity[])[];

/** Names a student in questions and answers. The id isn't enough, because rosters reuse ids. */
export function formatIdentity({ id, name }: Pick<Identity, 'id' | 'name'>): string {
  // In an answer, "=" and ":" are separators.
  return (name === id ? id : `${abbreviate(name)} (${id})`).replace(/[=:]/g, ' ');
}

/** Keeps only what says who a student is. Their id and email address count as logins too. */
export function toIdentity({ id, name, email, logins = [], accounts = [] }: Identity): Identity {
  return {
    id,
    name,
    email,
    logins: [...new Set([id, email, ...logins])].filter(Boolean),
    accounts,
  };
}

export const OwnerSchema = v.object({
  id: v.string(),
  name: v.string(),
  /** The index of the roster at the time, which may not have listed them. */
  roster: v.number(),
  /** The names of their files and folders among the submissions. */
  entries: listOf(v.string()),
});

/** A student as the class knew them at some point, such as when the teacher set their points. */
export type Owner = Readonly<v.InferOutput<typeof OwnerSchema>>;
