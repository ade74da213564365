import { expect, it } from 'vitest';
import { createUploadId } from '../authorship.ts';
import { migrateUploads } from './migrate-uploads.ts';

it('gives each upload an id by its key and path, and a commit that of its repository', () => {
  const place = { relativePath: 'ada', upload: '', time: null };
  const uploads = [
    { ...place, key: 'replaced', origin: 'kept' },
    { ...place, key: 'commit', origin: 'commit' },
    { ...place, key: 'current' },
    { ...place, key: 'current', upload: 'copy.zip' },
  ];
  const ids = [
    createUploadId('replaced', 'ada'),
    createUploadId('current', 'ada'),
    createUploadId('current', 'ada'),
    createUploadId('current', 'ada/copy.zip'),
  ];
  expect(migrateUploads([{ version: 1, uploads }])).toMatchObject([
    { uploads: ids.map((id) => ({ id })) },
  ]);
});
