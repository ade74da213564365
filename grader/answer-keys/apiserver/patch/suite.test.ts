// @seed 1661644906
import { describe } from 'vitest';
import { mergeAnyObject, patchAnyObject } from './groups/any-patch.ts';
import { deleteEntries } from './groups/deleting-entries.ts';
import { mergeByFields } from './groups/fields.ts';
import { mergeByKey } from './groups/lists-by-key.ts';
import { mergeSimply } from './groups/merge-patch.ts';

describe('Merge patch', () => {
  mergeSimply();
  mergeAnyObject();
});
describe('Fields', mergeByFields);
describe('Lists by key', mergeByKey);
describe('Deleting entries', () => {
  deleteEntries();
  patchAnyObject();
});
