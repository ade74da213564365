import { posix } from 'node:path';
import { BaseSequencer, type TestSpecification } from 'vitest/node';
import { slowFiles } from './slow-files.mjs';

/** Decides which shard each test file belongs to, and in which order the files run. */
export class Sequencer extends BaseSequencer {
  /**
   * Deals the files to the shards in alphabetical order. The parts of a long test are neighbors, and
   * so are a file's browsers. They therefore land in different shards, which Vitest's own choice by
   * hash doesn't ensure.
   */
  override async shard(files: TestSpecification[]): Promise<TestSpecification[]> {
    const { index, count } = this.ctx.config.shard!;
    const getKey = ({ moduleId, project }: TestSpecification) => `${moduleId} ${project.name}`;
    return files
      .toSorted((a, b) => (getKey(a) < getKey(b) ? -1 : 1))
      .filter((_, position) => position % count === index - 1);
  }

  /**
   * Vitest starts with the largest files, but some of our slowest have three lines. With
   * `--bail`, someone is waiting for the first failure, so the quick projects go first.
   */
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const sorted = await super.sort(files);
    const { bail, root } = this.ctx.config;
    const getPosition = ({ project, moduleId }: TestSpecification): number => {
      if (bail) return this.ctx.projects.indexOf(project);
      const path = posix.relative(root, moduleId);
      const position = slowFiles.findIndex((start) => path.startsWith(start));
      return position < 0 ? slowFiles.length : position;
    };
    return sorted.toSorted((a, b) => getPosition(a) - getPosition(b));
  }
}
