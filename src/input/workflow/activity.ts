/**
 * Guesses from the label of a flowchart's node whether a language model or plain code does its work, by looking its
 * words up in the lists below. `readActivity`, at the end, is the entry point.
 */

import type { ChartNode } from './flowchart.ts';
import { anyOf, contains, toWords } from './vocabulary.ts';

/** `either` is work that one program gives to a model and another does itself, such as routing. */
export type Activity = 'model' | 'either' | 'code';

/** A suffix such as "-ation", "-ing" or "-er", after at least three letters. */
const ENDING = /(?<=.{3})(?:(?:ic)?at(?:e|ion|or|ing)|ion|ing|[eo]r|ment|e)$/;

/** The part that "summarize", "summariser" and "summarization" share. It need not be a word. */
const toStem = (word: string): string =>
  word
    .replace(/(?<!s)s$/, '') // The plural.
    .replace(ENDING, '')
    .replace(ENDING, '') // A word may have two suffixes, as "refinement" does.
    .replace(/(.)\1$/, '$1') // The doubled letter of "planner".
    .replace(/z$/, 's') // American spelling.
    .replace(/y$/, 'i'); // "classify" and "classifier".

const list = (words: string): string[] => words.trim().split(/\s+/);

const VERBS: Record<Activity, string[]> = {
  model:
    list(`generate regenerate write rewrite draft redraft compose answer respond reply explain describe summarize
    synthesize translate paraphrase rephrase reformulate reword expand elaborate condense edit proofread polish improve
    refine revise repair fix debug implement plan replan outline decompose design brainstorm propose suggest recommend
    think reason reflect analyze interpret understand research investigate diagnose solve debate argue advise clarify
    critique review judge grade evaluate assess chat`),
  either: list(`route classify categorize triage decide choose detect identify extract score verify audit
    compare moderate guard supervise orchestrate coordinate delegate enrich transform
    compress optimize correct ask observe act resolve estimate predict`),
  code: list(`fetch load save store persist read retrieve search lookup browse scrape crawl download upload ingest index
    embed rerank rank sort filter dedupe deduplicate parse chunk split clean cleanup sanitize normalize preprocess
    postprocess strip trim truncate redact mask remove delete clear reset convert format render export print display
    show stream emit send post notify alert publish deploy commit push log record track monitor cache initialize init
    setup configure authenticate validate lint test count increment calculate compute append add insert update set mark
    attach inject merge join fuse collect gather dispatch spawn schedule enqueue wait sleep pause resume interrupt retry
    continue skip exit stop abort block reject approve escalate return receive take list scan clone install open close`),
};
/** Verbs whose object decides, as in "Create plan" and "Create session". They count only if no other word is known. */
const LIGHT_VERBS: Record<'either' | 'code', string[]> = {
  either: list(
    'create make produce give provide compile select pick aggregate consolidate finalize checker validator executor manager',
  ),
  code: list(
    'run execute perform do process handle call invoke use find get build assemble prepare apply check query',
  ),
};
const NOUNS: Record<Activity, string[]> = {
  model:
    list(`agent subagent assistant chatbot bot expert specialist analyst analysis critic architect coder programmer
    engineer scientist strategist advocate tutor persona crew synthesis summary response report thought feedback
    hallucination relevance grounding supervisor documentation decomposition recommendation model`),
  either: list('worker intent decision guardrail classification qa quality fact task subtask step'),
  code: list(`tool api http sql server service gateway adapter endpoint webhook middleware client provider ui app cli
    frontend backend sandbox shell terminal retrieval rag vector bm25 fusion rrf ocr auth session state context memory
    history checkpoint prompt template message config file database db cache metric counter limit budget lock throttle
    loop gate error failure fallback refusal notification email approval input output result citation schema hitl
    human user manual observation event doc documents hub proxy websearch data dataset object
    interface application dashboard`),
};

const VERB_FORMS = new Set([...Object.values(VERBS), ...Object.values(LIGHT_VERBS)].flat());
/** Lookup tables from a word, or from its stem, to its activity. Of two entries for one key, the later wins. */
const byWord = (table: Partial<Record<Activity, string[]>>): [string, Activity][] =>
  (['model', 'code', 'either'] as const).flatMap((activity) =>
    (table[activity] ?? []).map((word): [string, Activity] => [word, activity]),
  );
const byStem = (entries: [string, Activity][]): Map<string, Activity> =>
  new Map(entries.map(([word, activity]) => [toStem(word), activity]));
const WORDS = new Map([...byWord(NOUNS), ...byWord(VERBS)]);
const STEMS = byStem([...WORDS]);
const LIGHT_WORDS = new Map(byWord(LIGHT_VERBS));
const LIGHT_STEMS = byStem([...LIGHT_WORDS]);

function readWord(word: string): Activity | undefined {
  if (WORDS.has(word)) return WORDS.get(word);
  // A light verb must not be taken for another word with the same stem.
  return LIGHT_WORDS.has(word) ? undefined : STEMS.get(toStem(word));
}

const readLightWord = (word: string): Activity | undefined =>
  LIGHT_WORDS.get(word) ?? LIGHT_STEMS.get(toStem(word));

/** Chinese has no spaces between its words. */
const CHINESE: [RegExp, Activity][] = [
  [/生成|分析|规划|总结|改写|重写|评估|审查|回答|撰写|反思|智能体|模型/, 'model'],
  [/路由|分类|识别|提取/, 'either'],
  [/检索|搜索|保存|存储|加载|工具|校验|返回|人工|输入|输出/, 'code'],
];

const MODEL_NAME =
  contains(`v?llms? slm gpt\\w* chat_gpt claude sonnet haiku opus gemini gemma o?llama\\w*(?!_index) mistral
  qwen\\w* deep_?seek groq open_?ai anthropic bedrock re_act (?:chat|language|call|invoke)_model 大模型`);
const NO_MODEL = contains(`${anyOf('no non not without zero 0')}_(?:llms?|model|ai) llm_free`);
const PLAIN_CODE = contains(
  'deterministic(?:ally)? regex(?:es)? rules?_based heuristics? pure_(?:python|code|function) hard_?coded',
);
/** Signs of code that override other words: a model that is no language model, a retriever, or writing to a file. */
const CODE_OBJECT =
  /\b(?:embed|cross encoder|ml |xgboost|whisper)|(?:retriever|knowledge base)$|^write (?:\S+ )?(?:to|files?|disk)\b/;
/** As in "Search agent" or "Test writer", whose first word is no verb. */
const ACTOR = /(?:er|or|ing|agent|tool|service|gate)$/;
/** A preposition and all that follows it. */
const PREPOSITION = / (?:to|for|from|with|via|in|into|by|using|of|on|if|per|as) .*/;

/** Whether the label names a language model, or shows a robot. */
export const namesModel = ({ words, title, label }: ChartNode): boolean =>
  (MODEL_NAME.test(words) || label.includes('🤖')) && !NO_MODEL.test(words) && !CODE_OBJECT.test(title);

export const isVerb = (word: string): boolean => VERB_FORMS.has(word);

export const startsWithVerb = (title: string): boolean => title.includes(' ') && isVerb(title.split(' ')[0]);

/**
 * Classifies a phrase by its most telling word: the verb of a command ("Fetch pages"), the subject of a sentence
 * ("Agent writes code"), or else the last known word ("Search agent").
 */
export function readPhrase(phrase: string): Activity | undefined {
  if (CODE_OBJECT.test(phrase)) return 'code';
  const words = phrase.replace(PREPOSITION, '').split(' ');
  const last = words.at(-1) ?? '';
  const isActor = ACTOR.test(last) && !VERB_FORMS.has(last);
  const isSentence = words.length > 2 && words[1].endsWith('s') && VERB_FORMS.has(words[1].slice(0, -1));
  const firstWordDecides = isSentence || VERB_FORMS.has(words[0]);
  const wordsByPriority = [
    ...(isActor && !isSentence ? [last] : []),
    ...(firstWordDecides ? [words[0]] : []),
    ...words.toReversed(),
  ];
  const known = wordsByPriority.map(readWord).find(Boolean);
  if (known) return known;
  const light = wordsByPriority.map(readLightWord).find(Boolean);
  // A light verb on its own, such as "Process", could be any kind of work.
  if (light) return words.length === 1 ? 'either' : light;
  return CHINESE.find(([pattern]) => pattern.test(phrase))?.[1];
}

/** What the label states outright comes first, then its title, and then its further lines. */
export function readActivity(node: ChartNode): Activity | undefined {
  if (namesModel(node)) return 'model';
  if (NO_MODEL.test(node.words) || PLAIN_CODE.test(node.words)) return 'code';
  return [node.title, ...node.lines.map(toWords)].map(readPhrase).find(Boolean);
}
