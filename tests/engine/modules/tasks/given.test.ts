import { openWorld } from '../../../../src/engine/open.ts';
import * as fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { verdictOf } from '../../../../src/engine/kernel/outcome.ts';
import { parseScenario } from '../../../../src/engine/scenario/parse.ts';
import { readTaskList, type WrittenTask } from '../../../../src/engine/modules/tasks/read/taskList.ts';
import { atOnce } from '../../../../src/engine/contract/resumable.ts';

const taskFile = (...steps: unknown[]) => JSON.stringify({ tasks: [{ name: 'soup', steps }] });

describe('tasks in a file', () => {
  it('are sorted topologically', () => {
    const [{ steps }] = atOnce(readTaskList(taskFile({ needs: [2] }, {}, { needs: [1], work: 3 })));
    expect(steps.map(({ needs, work }) => [...needs, work])).toEqual([[1], [0, 3], [1, 1]]);
  });
  it.each([
    [taskFile({ needs: [1] }, { needs: [0] }), 'steps 0, 1 need each other; expected steps without a cycle'],
    [taskFile({ needs: [0] }), 'step 0 and itself need each other'],
    [taskFile({ work: -2 }), 'tasks[0].steps[0].work: -2; expected a number from 0.001'],
    [taskFile({}, { needs: [7] }), 'tasks[0].steps[1].needs: 7; expected a step of the same task, 0 to 1'],
    [taskFile({ skill: 0.5 }), 'tasks[0].steps[0].skill: 0.5; expected a whole number'],
    ['{"tasks": [', 'no JSON'],
    ['{}', 'tasks: absent'],
    ['{"tasks": []}', '0 tasks; expected 1'],
    ['{"tasks": [{"steps": []}]}', 'tasks[0].steps: 0 steps; expected 1'],
  ])('%s is rejected with the location of the error', (text, message) => {
    expect(() => atOnce(readTaskList(text))).toThrow(message);
  });
  it('are either sorted or rejected with a RangeError, for arbitrary dependencies', async () => {
    const step = fc.record({
      needs: fc.array(fc.integer({ min: -1, max: 6 }), { maxLength: 4 }),
      work: fc.oneof(fc.double(), fc.constant(1)),
    });
    await fc.assert(
      fc.property(fc.array(step, { maxLength: 6 }), (steps) => {
        let tasks: WrittenTask[] = [];
        try {
          tasks = atOnce(readTaskList(taskFile(...steps)));
        } catch (error) {
          expect(error).toBeInstanceOf(RangeError);
        }
        for (const { steps: read } of tasks)
          read.forEach(({ needs }, i) => expect(needs.every((need) => need < i)).toBe(true));
      }),
    );
  });
});

describe('a team on tasks from a file', () => {
  const scenario = (given: string) => ({
    version: 1,
    seed: 1,
    agents: 3,
    network: { id: 'constant', meanSeconds: 0.1 },
    protocol: { id: 'gossip' },
    topology: { id: 'complete' },
    environment: { id: 'tasks', shape: 'given', given, arrivals: 'one', limit: 4 },
    architecture: { id: 'decentralized' },
  });
  it('cycles through them in order', () => {
    const world = openWorld(scenario(taskFile({}, {}, { needs: [0, 1] })));
    world.advance(1e5, 1e6);
    expect(verdictOf(world).text).toContain('Finished 4 tasks');
  });
  it('is rejected with the name of the field if the tasks are invalid', () => {
    const read = parseScenario(scenario('{"tasks": [{"steps": [{"needs": [3]}]}]}'));
    expect(read.ok ? '' : read.problems[0].message).toContain(
      'environment.given: tasks[0].steps[0].needs: 3',
    );
  });
  it('fails with a reason if a step needs a skill that no agent has', () => {
    const world = openWorld(scenario(taskFile({ skill: 5 })));
    world.advance(100, 1e5);
    expect(verdictOf(world)).toMatchObject({
      state: 'failed',
      text: 'Step 1 of soup requires skill 5; the population has only skill 0.',
    });
  });
});
