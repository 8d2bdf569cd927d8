import { createCheckRunner } from '../programs/checks/runner.ts';
import { MAX_STUDY_AGENTS } from '../engine/contract/session.ts';
import { PAGE_BUDGET } from '../engine/stateSize.ts';
import { Thread } from '../analysis/studies/thread.ts';
import { editor } from './playground/editor.ts';
import { SessionService } from './session/service.ts';
import { scenarioService } from './studies/scenarioService.ts';

/** What an engine worker offers in each of its roles. */
export const services = {
  session: () => new SessionService(),
  series: () => new SessionService(),
  editor: () => editor,
  scenarios: () => scenarioService,
  studies: () => new Thread(MAX_STUDY_AGENTS, PAGE_BUDGET.bytes),
  checks: createCheckRunner,
};

/** A worker's name is its role. */
export type EngineRole = keyof typeof services;
