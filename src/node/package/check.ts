import { availableParallelism } from 'node:os';
import { findSettingsError } from '../../document/links/checkSettings.ts';
import { counterexampleDocument } from '../../document/links/counterexample.ts';
import { encodeLink } from '../../document/links/link.ts';
import { PROGRAM_ID } from '../../engine/contract/program.ts';
import type { Scenario } from '../../engine/contract/scenario.ts';
import type {
  CheckProgress,
  CheckReport,
  CheckSettings,
  Counterexample,
  PropertyResult,
} from '../../programs/check.ts';
import { runCheck } from '../../programs/runCheck.ts';
import { patched } from '../../analysis/studies/patched.ts';
import type { ByPath } from '../../analysis/studies/study.ts';
import { isProgramFile } from '../../programs/file.ts';
import { rejectValue } from '../../engine/contract/values.ts';
import { isFileSource, loadSource } from './source.ts';
import { createThreadPool } from './threads.ts';
import { typedValues } from './typedValues.ts';

/** Settings that are not given come from the link or file, and otherwise have their defaults. */
export interface CheckOptions extends CheckSettings {
  /** Parameter overrides by path, such as `{ 'protocol.source': text }`. */
  set?: ByPath;
  /** Default: one per core, at most four. With 0, the calling thread does the work. */
  threads?: number;
  onProgress?: (progress: CheckProgress) => void;
}

export interface CheckResult {
  passed: boolean;
  runs: number;
  /** The numbers of agents, and the work and faults of all runs together. */
  tried: CheckReport['tried'];
  /** The settings that were given or loaded. */
  settings: CheckSettings;
  /** A counterexample's `link` is a URL fragment, which the page opens paused at the violation. */
  properties: (PropertyResult & { counterexample?: Counterexample & { link: string } })[];
}

/** Checks are short, so further threads would spend most of their time starting. */
const MAX_DEFAULT_THREADS = 4;

/**
 * Applies the overrides, and says what the check may vary between runs. A bare protocol file has only a default
 * scenario, so its size and workload vary unless `set` fixes them.
 */
function prepareScenario(source: unknown, loaded: Scenario, set: ByPath) {
  const isProtocolFile =
    typeof source === 'string' &&
    isProgramFile(source) &&
    isFileSource(source) &&
    loaded.protocol.id === PROGRAM_ID;
  // The environment then supplies one item of work, and the check adds the rest.
  const base = isProtocolFile ? { ...loaded, environment: { id: loaded.environment.id, limit: 1 } } : loaded;
  return {
    scenario: patched(base, typedValues(base, set)) as unknown as Scenario,
    varies: {
      agents: isProtocolFile && !('agents' in set),
      workload: isProtocolFile && !('environment.limit' in set),
    },
  };
}

/** Runs a scenario's program under many random fault schedules. Rejects with a RangeError for invalid input. */
export async function check(source: unknown, options: CheckOptions = {}): Promise<CheckResult> {
  const {
    set = {},
    threads = Math.min(MAX_DEFAULT_THREADS, availableParallelism()),
    onProgress,
    ...given
  } = options;
  if (!Number.isInteger(threads) || threads < 0 || threads > 1024)
    rejectValue('threads', threads, 'a whole number from 0 to 1024');
  const error = findSettingsError(given);
  if (error) throw error;
  const { document } = loadSource(source);
  const overrides = Object.entries(given).filter(([, value]) => value !== undefined);
  const settings: CheckSettings = { ...document.view.check, ...Object.fromEntries(overrides) };
  const { scenario, varies } = prepareScenario(source, document.scenario, set);
  const { checkers, failure, close } = createThreadPool(threads);
  try {
    // `failure` rejects if a thread crashes.
    const report = await Promise.race([
      runCheck({ scenario, settings, varies }, checkers, onProgress),
      failure,
    ]);
    const linkTo = (found: Counterexample): string =>
      encodeLink(counterexampleDocument(found, settings, { main: 'code', check: settings }));
    const properties = report.properties.map(({ counterexample, ...property }) => ({
      ...property,
      ...(counterexample && { counterexample: { ...counterexample, link: linkTo(counterexample) } }),
    }));
    return { ...report, settings, properties };
  } finally {
    await close();
  }
}
