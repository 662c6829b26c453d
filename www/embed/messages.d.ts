// The types of www/pkg/messages.js, which the build compiles from messages.schema.json. The schema
// explains each field. tests/page/messages.test.js checks that both describe the same messages.

type Theme = 'auto' | 'light' | 'dark' | 'contrast' | 'projector';
type Speed = 0.25 | 0.5 | 1 | 2 | 4 | 8;
type Switch = 'on' | 'off';
type Envelope = { ns: 'bivouac'; v: 1 };

export type Problem = {
  code: string;
  message: string;
  key: string | null;
  estimate: string | null;
};
export type Result = { task: string; given: string | null; right: boolean | null };
export type Lesson = { step: number; tasks: { id: string; step: number }[]; results: Result[] };

export type Status = {
  phase: 'starting' | 'running' | 'ready' | 'asking' | 'refused' | 'stopped' | 'failed';
  scenario: string;
  title: string;
  t: number;
  ticks: number;
  playing: boolean;
  speed: number;
  selection?: number | null;
  digest: string | null;
};

export type Outcome = {
  verdict: {
    agreement: 'held' | 'violated' | 'undecided';
    validity: 'held' | 'violated' | 'vacuous' | 'undecided';
    termination: 'reached' | 'capped';
  };
  rounds: number;
  messages: { sent: number; delivered: number; dropped: number };
  digest: string;
};

/** The parameters of a frame. */
export type Presentation = {
  controls?: 'full' | 'basic' | 'none';
  mode?: 'explore' | 'present';
  view?: string;
  preset?: string;
  theme?: Theme;
  lang?: string;
  dir?: 'auto' | 'ltr' | 'rtl';
  autoplay?: Switch;
  speed?: Speed;
  from?: number;
  to?: number;
  narration?: Switch;
  slide?: 'play' | 'hold';
  links?: Switch;
  graded?: Switch;
  seedlock?: Switch;
  resize?: 'auto' | 'off';
  'min-height'?: number;
  'max-height'?: number;
  origin?: string;
};

/** The schema of one parameter. */
export type Parameter = {
  description: string;
  type?: string;
  enum?: (string | number)[];
  minimum?: number;
  maximum?: number;
  default?: string | number;
};

/** Between two windows. */
export type Handshake = Envelope &
  (
    | { type: 'ready'; versions: number[]; engine: number | null; features: string[] }
    | { type: 'hello'; nonce: string }
  );

/** From the page to the frame. */
export type Command = Envelope & { id: number } & (
    | { type: 'load'; scenario: string; at?: number }
    | { type: 'restore'; results: Result[] }
    | { type: 'play' }
    | { type: 'pause' }
    | { type: 'step'; by?: 1 | -1 }
    | { type: 'seek'; t: number }
    | { type: 'select'; node: number | null }
    | { type: 'reset' }
    | { type: 'speed'; speed: Speed }
    | { type: 'getState' }
    | { type: 'getResult' }
    | { type: 'getSnapshot'; form: 'svg' | 'csv' | 'json' }
    | { type: 'setTheme'; theme: Theme }
    | { type: 'setLang'; lang: string }
  );

/** From the frame to the page. */
export type Event = Envelope &
  (
    | { type: 'hello'; nonce: string }
    | { type: 'reply'; id: number; ok: boolean; value: any; problem: Problem | null }
    | { type: 'state'; state: Status }
    | { type: 'finish'; outcome: Outcome }
    | { type: 'lesson'; lesson: Lesson }
    | { type: 'resize'; height: number }
    | { type: 'error'; problem: Problem }
    | { type: 'warning'; problem: Problem }
    | { type: 'crash'; recovered: boolean; problem: Problem }
  );

export function isHandshake(message: unknown): message is Handshake;
export function isCommand(message: unknown): message is Command;
export function isEvent(message: unknown): message is Event;
export const parameters: Record<keyof Presentation, Parameter>;
