/**
 * Common workflows. Their numbers are round assumptions, not measurements. `input` and `output` are tokens,
 * and `{ base: 40, per: { width: 20 } }` means 40 + 20 × the number of agents.
 */
import { type Branch, END, type Workflow } from './workflow.ts';

const to = (...targets: string[]): Branch[] => [{ to: targets }];

export const patterns = {
  chain: {
    nodes: {
      start: { next: to('Outline') },
      Outline: { input: 300, output: 150, seconds: 1, next: to('Draft') },
      Draft: { input: 450, output: 600, seconds: 3, next: to('Polish') },
      Polish: { input: 900, output: 500, seconds: 2 },
    },
  },
  router: {
    nodes: {
      start: { next: to('Router') },
      Router: {
        input: 300,
        output: 10,
        seconds: 0.5,
        next: [
          { to: ['Quick answer'], p: 0.6 },
          { to: ['Search'], p: 0.3 },
          { to: ['Reasoning'], p: 0.1 },
        ],
      },
      'Quick answer': { input: 300, output: 150, seconds: 1 },
      Search: { input: 2000, output: 400, seconds: 3 },
      Reasoning: { input: 600, output: 2500, seconds: 10 },
    },
  },
  parallel: {
    nodes: {
      start: { next: to('Worker') },
      Worker: {
        copies: 'width',
        input: { base: 200, per: { '1/width': 16_000 } },
        output: 150,
        seconds: { base: 0.5, per: { '1/width': 12 } },
        next: to('Merge'),
      },
      Merge: { input: { base: 200, per: { 'Worker.output': 1 } }, output: 300, seconds: 1 },
    },
  },
  orchestrator: {
    nodes: {
      start: { next: to('Planner') },
      Planner: { input: 300, output: { base: 40, per: { width: 20 } }, seconds: 1, next: to('Worker') },
      Worker: { copies: 'width', input: 600, output: 400, seconds: 2, next: to('Writer') },
      Writer: { input: { base: 200, per: { 'Worker.output': 1 } }, output: 300, seconds: 1.5 },
    },
  },
  critic: {
    nodes: {
      start: { next: to('Writer') },
      Writer: {
        input: { base: 300, per: { 'Writer.output': 1, 'Critic.output': 1 } },
        output: 500,
        seconds: 2,
        next: to('Critic'),
      },
      Critic: {
        input: { base: 200, per: { 'Writer.output': 1 } },
        output: 100,
        seconds: 1,
        next: [
          { to: ['Writer'], p: 0.5, atMost: 3 },
          { to: [END], p: 0.5 },
        ],
      },
    },
  },
} satisfies Record<string, Workflow>;
