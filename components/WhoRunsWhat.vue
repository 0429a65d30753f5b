<script setup lang="ts">
import { language } from '../src/components/slide/language.ts'
import { useSteps } from '../src/components/slide/useSteps.ts'

/** Whose phone rings at night: yours, somebody else's, or it depends. */
type Runner = 'you' | 'other' | 'both'
type Cell = [runner: Runner, words: string]

interface Words {
  caption: string
  part: string
  offers: [kind: string, examples: string][]
  rows: [part: string, cells: Cell[]][]
  says: string
}

const english: Words = {
  caption: 'Who gets up for which part of a cluster, by kind of offer',
  part: 'Part',
  offers: [
    ['Hosted', 'GKE, EKS, AKS'],
    ['Distribution', 'OpenShift, k3s'],
    ['Installer', 'Kubespray, kOps'],
    ['Bare metal', 'without a cloud'],
  ],
  rows: [
    ['The board', [['other', 'provider'], ['you', 'you'], ['you', 'you'], ['you', 'you']]],
    ['Nodes', [['both', 'both'], ['you', 'you'], ['you', 'you'], ['you', 'you']]],
    ['Hardware', [['other', 'provider'], ['both', 'or a cloud'], ['both', 'or a cloud'], ['you', 'you']]],
  ],
  says: 'Where a phone rings, it is yours. You choose the column.',
}

const french: Words = {
  caption: 'Qui se lève pour quelle partie d’un cluster, selon l’offre',
  part: 'Partie',
  offers: [
    ['Hébergé', 'GKE, EKS, AKS'],
    ['Distribution', 'OpenShift, k3s'],
    ['Installateur', 'Kubespray, kOps'],
    ['Bare metal', 'sans cloud'],
  ],
  rows: [
    ['Le tableau', [['other', 'fournisseur'], ['you', 'vous'], ['you', 'vous'], ['you', 'vous']]],
    ['Nœuds', [['both', 'à deux'], ['you', 'vous'], ['you', 'vous'], ['you', 'vous']]],
    ['Matériel', [['other', 'fournisseur'], ['both', 'ou un cloud'], ['both', 'ou un cloud'], ['you', 'vous']]],
  ],
  says: 'Là où un téléphone sonne, c’est le vôtre. Vous choisissez la colonne.',
}

const words = language() === 'fr' ? french : english
const step = useSteps(words.offers.length)
</script>

<template>
  <div class="who-runs-what">
    <table :aria-label="words.caption">
      <thead>
        <tr>
          <th scope="col">
            <span class="sr-only">{{ words.part }}</span>
          </th>
          <th
            v-for="([offer, examples], column) of words.offers" :key="offer" scope="col"
            :class="{ now: step === column + 1 }"
          >
            {{ offer }}<small>{{ examples }}</small>
          </th>
        </tr>
      </thead>
      <tbody>
        <tr v-for="[part, cells] of words.rows" :key="part">
          <th scope="row">
            {{ part }}
          </th>
          <td v-for="([runner, who], column) of cells" :key="column" :class="[runner, { now: step === column + 1 }]">
            <template v-if="runner === 'both'">
              {{ who }}
            </template>
            <template v-else>
              <span class="sr-only">{{ who }}</span>
              <svg v-if="runner === 'you'" viewBox="-24 -2 80 60" aria-hidden="true">
                <rect x="1" width="30" height="54" rx="5" />
                <rect class="screen" x="5.5" y="7" width="21" height="34" rx="1.5" />
                <path d="M44 2q11 25 0 50M-12 2q-11 25 0 50" />
              </svg>
              <b v-else aria-hidden="true">z z z</b>
            </template>
          </td>
        </tr>
      </tbody>
    </table>
    <p>{{ words.says }}</p>
  </div>
</template>

<style>
.slidev-layout.podium .who-runs-what table {
  width: 100%;
  margin: 0;
  border-collapse: separate;
  border-spacing: 8px;
  font-size: 22px;
  table-layout: fixed;
}

.slidev-layout.podium .who-runs-what :is(th, td) {
  padding: 0;
  border: 0;
  vertical-align: middle;
}

.slidev-layout.podium .who-runs-what thead th {
  padding-bottom: 2px;
  color: var(--ink);
  font-size: 23px;
  font-weight: 680;
  line-height: 26px;
  text-align: center;
}

.slidev-layout.podium .who-runs-what thead th:first-child {
  width: 148px;
}

.slidev-layout.podium .who-runs-what small {
  display: block;
  color: var(--ink-soft);
  font-size: 18px;
  font-weight: 500;
}

.slidev-layout.podium .who-runs-what thead .now {
  background: linear-gradient(var(--ink), var(--ink)) no-repeat bottom / 100% 3px;
}

.slidev-layout.podium .who-runs-what tbody th {
  color: var(--ink);
  font-size: 24px;
  font-weight: 680;
}

.slidev-layout.podium .who-runs-what td {
  height: 82px;
  border-radius: var(--radius);
  font-weight: 650;
  text-align: center;
}

.slidev-layout.podium .who-runs-what td.you {
  background: var(--ink);
}

.slidev-layout.podium .who-runs-what td.other {
  box-shadow: inset 0 0 0 2px var(--line);
  color: var(--ink-soft);
}

.slidev-layout.podium .who-runs-what td.both {
  background: var(--line);
}

.slidev-layout.podium .who-runs-what svg {
  display: inline-block;
  height: 54px;
  fill: var(--paper);
}

.slidev-layout.podium .who-runs-what .screen {
  fill: var(--ink);
}

.slidev-layout.podium .who-runs-what path {
  fill: none;
  stroke: var(--paper);
  stroke-width: 5;
  stroke-linecap: round;
}

.slidev-layout.podium .who-runs-what p {
  margin: 8px 0 0;
  font-size: 24px;
  font-weight: 560;
}
</style>
