<script setup lang="ts">
/** The workbench's Board tab. The code stands beside it. */
import { t } from '../../kit/text/text.ts'
import { useCodeFiles } from '../../stores/actions/use-code-files.ts'
import { useCodeTest } from '../../stores/actions/use-code-test.ts'
import { useOwnBoard } from '../../stores/code-board/own-board.ts'
import { useSelection } from '../../stores/run/selection.ts'
import { useUserCode } from '../../stores/run/user-code.ts'
import CodeBoard from './CodeBoard.vue'

const own = useOwnBoard()
const userCode = useUserCode()
const files = useCodeFiles()
const testing = useCodeTest()

useSelection().openPanel('code')
void userCode.restore()

/** Only the editor's code can be tested. */
async function test(): Promise<void> {
  if (userCode.shownEmbeddedCode !== null) await files.importSource(userCode.shownEmbeddedCode)
  await testing.test()
}
</script>

<template>
  <p v-if="own.needsConsent" class="empty">
    {{ t('code.linkHasCode') }}
    <button class="button" type="button" @click="userCode.accept(userCode.embeddedCode!.source)">
      {{ t('code.runLink') }}
    </button>
  </p>
  <CodeBoard v-else :board="own.board" @test="test" />
</template>
