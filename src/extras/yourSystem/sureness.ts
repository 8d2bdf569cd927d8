/** How far the size and the blame of a calculated answer depend on the times that the visitor has guessed. */
import { formatNumber } from '../../engine/contract/format.ts';
import { MAX_PROCESS_AGENTS, type Process } from '../../engine/contract/processSteps.ts';
import { countAgents, scaleTime } from './changes.ts';
import { type Diagnosis, diagnose, sizeOf } from './diagnosis.ts';
import type { ProcessFinding } from './teamSize.ts';
import type { Gauge } from './points.ts';
import { findNeededSize } from './waits.ts';

const FACTOR = 1.5;

const varyEachTime = (process: Process): Process[] =>
  process.steps.flatMap((_, index) =>
    [1 / FACTOR, FACTOR].map((factor) => scaleTime(process, index, factor, '').process),
  );

function wordRange({ size, work }: ProcessFinding, sizes: readonly number[]): string {
  const [least, most] = [Math.min(size, ...sizes), Math.max(size, ...sizes)];
  if (least === most) return `the answer is still ${countAgents(size)}`;
  if (most < Infinity) return `the answer is ${formatNumber(least)} to ${countAgents(most)}`;
  const beyond = work === 'arrivals' ? 'that no number keeps up' : `over ${formatNumber(MAX_PROCESS_AGENTS)}`;
  return `the answer may be as few as ${countAgents(least)}, or ${beyond}`;
}

function wordBlame({ process, diagnosis, work }: ProcessFinding, others: readonly Diagnosis[]): string {
  const blamed = diagnosis.cause?.steps;
  if (work !== 'endless' || !blamed || process.steps.length === 1) return '';
  const name = (steps: readonly number[]): string =>
    steps.map((step) => process.steps[step].name).join(' or ');
  const rivals = others
    .map(({ cause }) => cause?.steps ?? [])
    .filter((steps) => !steps.some((step) => blamed.includes(step)))
    .flat();
  return rivals.length > 0
    ? `, and ${name([...new Set(rivals)])} may be to blame instead`
    : `, and ${name(blamed)} is still to blame`;
}

/** One sentence. Undefined unless the headline names a size, and all of its curve is calculated. */
export async function findSureness(gauge: Gauge, finding: ProcessFinding): Promise<string | undefined> {
  const { agents, work, size, isCalculated } = finding;
  if (!isCalculated || work === 'pile' || size === Infinity) return undefined;
  const variants = varyEachTime(finding.process);
  const diagnoses = await Promise.all(variants.map((process) => diagnose(gauge, { process, agents })));
  const sizes =
    work === 'arrivals'
      ? await Promise.all(diagnoses.map(({ peak }, index) => findNeededSize(gauge, variants[index], peak)))
      : diagnoses.map(sizeOf);
  return `If any one time is off by a factor of ${FACTOR}, ${wordRange(finding, sizes)}${wordBlame(finding, diagnoses)}.`;
}
