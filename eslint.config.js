// The rules for scripts: ESLint's recommended ones, the order of the page's folders, one JSDoc tag in
// each line, the boundary around lessons, and that data never becomes HTML.
// A comment cannot switch a rule off.

import { readdirSync } from 'node:fs';
import js from '@eslint/js';
import { defineConfig, globalIgnores } from 'eslint/config';
import { createNodeResolver, importX } from 'eslint-plugin-import-x';
import globals from 'globals';

/** The folders of www/, from the bottom. Each imports only itself and those before it. */
const FOLDERS = [
  'pkg',
  'platform',
  'i18n',
  'trace',
  'scenario',
  'draw',
  'worker',
  'store',
  'markdown',
  'ui',
  'views',
  'algorithms',
  'programs',
  'lessons',
  'app',
];

/** The folders of www/algorithms that build on another one. All others are independent. */
const BUILDS_ON = { lottery: ['gossip'], ben_or: ['neighbours'] };

const ALGORITHMS = readdirSync(new URL('www/algorithms', import.meta.url));

const ZONES = [
  ...FOLDERS.map((folder, index) => ({
    target: `www/${folder}`,
    from: 'www',
    except: ['style', ...FOLDERS.slice(0, index + 1)],
    message: `${folder}/ may import only: ${FOLDERS.slice(0, index).join(', ')}.`,
  })),
  ...ALGORITHMS.map((algorithm) => ({
    target: `www/algorithms/${algorithm}`,
    from: 'www/algorithms',
    except: [algorithm, ...(BUILDS_ON[algorithm] ?? [])],
    message: 'What two independent algorithms need belongs in views/ or ui/.',
  })),
  {
    target: [
      'www/main.js',
      'www/app/!(algorithms).js',
      'www/app/*/**',
      'www/programs',
      'www/lessons',
    ],
    from: 'www/algorithms',
    except: ['generals/poster.js'],
    message: 'Only app/algorithms.js imports the UI of an algorithm. Use state.ui.',
  },
  {
    target: ['www/ui', 'www/views', 'www/algorithms'],
    from: ['www/worker', 'www/pkg'],
    message: 'Views never call the worker. They read the store and dispatch actions.',
  },
];

const HTML_SINK = '/^(innerHTML|outerHTML|insertAdjacentHTML|setHTMLUnsafe)$/';
const AS_TEXT = 'Data never becomes HTML. Use textContent or a template of Lit.';

const UNSAFE_SYNTAX = [
  { selector: `Identifier[name=${HTML_SINK}], Literal[value=${HTML_SINK}]`, message: AS_TEXT },
  { selector: `TemplateElement[value.raw=/(inner|outer)HTML/]`, message: AS_TEXT },
  { selector: 'Identifier[name=/^unsafe(HTML|SVG|MathML|Static)$/]', message: AS_TEXT },
  { selector: '[object.name="document"][property.name=/^write(ln)?$/]', message: AS_TEXT },
  {
    selector: 'TaggedTemplateExpression TemplateElement[value.raw=/\\sstyle=/]',
    message: 'The content security policy blocks style attributes. Use a class.',
  },
];

const EAGER_IMPORT = {
  selector: 'ImportDeclaration[source.value=/\\.\\.\\W(algorithms|programs|lessons)\\u002F/]',
  message: 'Load this folder on demand, with import().',
};

/** Only these files know whether a lesson is open: the player, the app, addresses and the reducer. */
const KNOW_OF_LESSONS = ['www/lessons/**', 'www/app/**', 'www/store/{address,reducer}.js'];

const LESSON_STATE = {
  selector: [
    'MemberExpression[property.name="lesson"]',
    'ObjectPattern > Property[key.name="lesson"]',
    'ArrayExpression > Literal[value="lesson"]',
  ].join(),
  message: 'Do not ask whether a lesson is open. Read what is shown and allowed in state.rules.',
};

const PARALLEL_DECLARATION = {
  selector: 'VariableDeclarator[id.type="ArrayPattern"][init.type="ArrayExpression"]',
  message: 'Declare one variable in each line.',
};

/** A JSDoc tag that follows other text in its line. */
const LATE_TAG = /[^\s*].*\s@(param|returns|type|template|typedef|property|throws|import)\b/;

/** @type {import('eslint').Rule.RuleModule} */
const tagBeginsLine = {
  create: (context) => ({
    Program() {
      for (const { type, value, loc } of context.sourceCode.getAllComments()) {
        if (type === 'Block' && loc && LATE_TAG.test(value))
          context.report({ loc, message: 'Begin a new line for each JSDoc tag.' });
      }
    },
  }),
};

export default defineConfig(
  globalIgnores(['target', 'dist', 'test-results', '**/pkg']),
  js.configs.recommended,
  {
    linterOptions: { noInlineConfig: true },
    languageOptions: { globals: globals.browser },
    plugins: { 'import-x': importX, jsdoc: { rules: { 'tag-begins-line': tagBeginsLine } } },
    settings: { 'import-x/resolver-next': [createNodeResolver()] },
    rules: {
      'import-x/no-cycle': ['error', { ignoreExternal: true }],
      'jsdoc/tag-begins-line': 'error',
      'no-unused-vars': ['error', { ignoreRestSiblings: true }],
      'no-warning-comments': 'error',
    },
  },
  { ignores: ['www/**', '!www/build/**'], languageOptions: { globals: globals.node } },
  {
    files: ['crate/book/theme/*.js'],
    languageOptions: { globals: { path_to_root: 'readonly', elasticlunr: 'readonly' } },
  },
  {
    files: ['www/**/*.js'],
    ignores: ['www/build/**'],
    rules: {
      'import-x/no-restricted-paths': ['error', { basePath: import.meta.dirname, zones: ZONES }],
      'no-restricted-syntax': ['error', ...UNSAFE_SYNTAX, PARALLEL_DECLARATION],
      'no-eval': 'error',
      'no-new-func': 'error',
    },
  },
  {
    files: ['www/**/*.js'],
    ignores: ['www/build/**', ...KNOW_OF_LESSONS],
    rules: {
      'no-restricted-syntax': ['error', ...UNSAFE_SYNTAX, PARALLEL_DECLARATION, LESSON_STATE],
    },
  },
  {
    files: ['www/app/**/*.js'],
    rules: {
      'no-restricted-syntax': ['error', ...UNSAFE_SYNTAX, PARALLEL_DECLARATION, EAGER_IMPORT],
    },
  },
  {
    files: ['www/**/*.js'],
    ignores: ['www/main.js', 'www/build/**', ...FOLDERS.map((folder) => `www/${folder}/**`)],
    rules: {
      'no-restricted-syntax': [
        'error',
        { selector: 'Program', message: 'This file is in none of FOLDERS in eslint.config.js.' },
      ],
    },
  },
);
