// Command kstatus prints the status that Helm and Flux compute for each JSON object in a file, one on each line. It is in
// Helm's module so that it uses the same version of the library.
package main

import (
	"encoding/json"
	"fmt"
	"log"
	"os"

	"github.com/fluxcd/cli-utils/pkg/kstatus/status"
	"k8s.io/apimachinery/pkg/apis/meta/v1/unstructured"
)

func main() {
	if len(os.Args) != 2 {
		log.Fatal("usage: kstatus FILE")
	}
	file, err := os.Open(os.Args[1])
	if err != nil {
		log.Fatal(err)
	}
	for objects := json.NewDecoder(file); objects.More(); {
		var object unstructured.Unstructured
		if err := objects.Decode(&object); err != nil {
			log.Fatal(err)
		}
		result, err := status.Compute(&object)
		if err != nil {
			log.Fatal(err)
		}
		fmt.Println(result.Status)
	}
}
