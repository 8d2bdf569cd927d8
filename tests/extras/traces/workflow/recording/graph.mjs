/**
 * Document review. Triage sends a quarter of the requests to a short reply. The rest are outlined, and the
 * document is divided among `width` readers while a lookup runs beside them. The report joins both sides.
 */
import { Annotation, END, Send, START, StateGraph } from '@langchain/langgraph';
import { ChatOpenAI } from '@langchain/openai';
import { words } from './mockModel.mjs';

const REQUEST_COUNT = 60;

/** Every setting runs the same requests, with documents of 4,200 to 8,500 words. */
export const requests = Array.from({ length: REQUEST_COUNT }, (_, index) => ({
  isSimple: index % 4 === 1,
  documentWords: 6000 * 2 ** ((index + 0.5) / REQUEST_COUNT - 0.5),
}));

const State = Annotation.Root({
  run: Annotation(),
  width: Annotation(),
  limits: Annotation(),
  isSimple: Annotation(),
  documentWords: Annotation(),
  plan: Annotation(),
  notes: Annotation({ reducer: (all, added) => all.concat(added), default: () => [] }),
  digest: Annotation(),
  facts: Annotation(),
  answer: Annotation(),
});

export function createGraph(baseURL) {
  const model = new ChatOpenAI({
    model: 'gpt-4o-mini',
    apiKey: 'mock',
    maxRetries: 0,
    configuration: { baseURL },
  });

  async function ask({ run, limits }, prompt, length, failure) {
    const reply = await model.invoke([
      ['system', JSON.stringify({ run, limits, length, failure })],
      ['user', prompt],
    ]);
    return reply.content;
  }

  async function triage(state) {
    await ask(state, words(300), 15);
    return {};
  }

  async function read(state) {
    const share = state.documentWords / state.width;
    return { notes: [await ask(state, words(80 + share) + state.plan, 20 + 0.12 * share, 0.03)] };
  }

  const retryPolicy = { maxAttempts: 3, initialInterval: 200, jitter: false, logWarning: false };

  return new StateGraph(State)
    .addNode('triage', triage)
    .addNode('reply', async (state) => ({ answer: await ask(state, words(450), 160) }))
    .addNode('outline', async (state) => ({ plan: await ask(state, words(600), 70) }))
    .addNode('reader', read, { retryPolicy })
    .addNode('lookup', async (state) => ({ facts: await ask(state, words(200) + state.plan, 110) }))
    .addNode('merge', async (state) => ({ digest: await ask(state, words(120) + state.notes.join(''), 180) }))
    .addNode('report', async (state) => ({
      answer: await ask(state, words(150) + state.digest + state.facts, 140),
    }))
    .addEdge(START, 'triage')
    .addConditionalEdges('triage', (state) => (state.isSimple ? 'simple' : 'complex'), {
      simple: 'reply',
      complex: 'outline',
    })
    .addConditionalEdges(
      'outline',
      (state) => Array.from({ length: state.width }, () => new Send('reader', state)),
      ['reader'],
    )
    .addEdge('outline', 'lookup')
    .addEdge('reader', 'merge')
    .addEdge(['merge', 'lookup'], 'report')
    .addEdge('reply', END)
    .addEdge('report', END)
    .compile();
}
