import type { OutlineItem } from '../../learner/index.ts';
import { exerciseAddress, lessonAddress } from '../frame/addresses.ts';

/** Returns the site path of a lesson's page or an exercise's workbench. */
export function itemAddress({ kind, id }: Pick<OutlineItem, 'kind' | 'id'>): string {
  return kind === 'lesson' ? lessonAddress(id) : exerciseAddress(id);
}
