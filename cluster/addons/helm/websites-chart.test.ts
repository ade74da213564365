import { websiteDefinition } from 'course/kit';
import { expect, it } from 'vitest';
import { stringify } from 'yaml';

it('the websites chart contains the CRD that learners write their operator for', async () => {
  const text = stringify(websiteDefinition, { aliasDuplicateObjects: false });
  await expect(text).toMatchFileSnapshot('../../charts/websites/templates/definition.yaml');
});
