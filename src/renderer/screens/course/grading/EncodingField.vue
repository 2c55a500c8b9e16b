<script setup lang="ts">
/** Offers the encodings in which Windows saves spreadsheets and archives. */
defineProps<{ label: string }>()
const encoding = defineModel<string>({ required: true })

const encodings = [
  'UTF-8',
  'GBK',
  'Big5',
  'Shift_JIS',
  'EUC-KR',
  'Windows-1250',
  'Windows-1251',
  'Windows-1252',
]
</script>

<template>
  <label class="soft">
    {{ label }}
    <select v-model="encoding">
      <option v-for="name in encodings" :key="name" :value="name">{{ name }}</option>
    </select>
  </label>
</template>

<style scoped>
select {
  width: auto;
  margin-left: 4px;
}
</style>
