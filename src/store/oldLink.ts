import type { Scenario } from '../engine/contract/scenario.ts';
import type { Question } from '../questions/question.ts';

/** Bytes of JSON that a link may unfold to; more is no link of ours. */
const LARGEST = 8e6;

/** The scenario in a link of the former page: "v1." and JSON, deflated, in base64url. Null if it is none. */
export async function readOldLink(hash: string): Promise<Scenario | null> {
  const found = /^#?v1\.([\w-]+)$/.exec(hash);
  if (!found) return null;
  try {
    const text = atob(found[1].replaceAll('-', '+').replaceAll('_', '/'));
    const bytes = Uint8Array.from(text, (sign) => sign.charCodeAt(0));
    const reader = new Blob([bytes]).stream().pipeThrough(new DecompressionStream('deflate-raw')).getReader();
    const decoder = new TextDecoder();
    let json = '';
    for (let part = await reader.read(); !part.done; part = await reader.read()) {
      json += decoder.decode(part.value, { stream: true });
      if (json.length > LARGEST) return null;
    }
    const { scenario } = JSON.parse(json) as { scenario?: Scenario };
    return scenario ?? null;
  } catch {
    return null;
  }
}

/** The question whose world has most parts in common with a scenario. */
export function nearestQuestion(scenario: Scenario, questions: readonly Question[]): Question {
  const families = ['environment', 'learner', 'architecture', 'protocol'] as const;
  const common = ({ world }: Question): number =>
    families.reduce((sum, family, i) => {
      const id = scenario[family]?.id;
      return sum + (id !== undefined && id === world[family]?.id ? 2 ** (families.length - i) : 0);
    }, 0);
  return questions.reduce((best, one) => (common(one) > common(best) ? one : best));
}

/** For an address that names nothing here: the nearest question, and a line on what is gone. */
export async function nearestTo(
  hash: string,
  questions: readonly Question[],
): Promise<{ question: Question; trouble: string }> {
  const scenario = await readOldLink(hash);
  if (scenario) {
    const title = typeof scenario.title === 'string' ? `, “${scenario.title.slice(0, 60)}”,` : '';
    const trouble = `The world of this link${title} is of the former page. This is the question nearest to it.`;
    return { question: nearestQuestion(scenario, questions), trouble };
  }
  const name = hash.replace(/^#/, '').slice(0, 40);
  const trouble = `There is no question “${name}”. This is the first.`;
  return { question: questions[0], trouble };
}
